import type { ComponentType } from "react";
import { InterviewTab } from "../interview/interview-tab.tsx";
import { BoxTab } from "./box-tab.tsx";
import { QuestionsTab } from "./questions-tab.tsx";
import { RequestsTab } from "./requests-tab.tsx";
import { ResultTab } from "./result-tab.tsx";
import type { TabId } from "../state/ui-state.ts";

export interface Tab {
  readonly id: TabId;
  readonly label: string;
  readonly Panel: ComponentType<{ readonly isActive: boolean }>;
  /** Whether a sheet with one drawn diagram has it too. */
  readonly worksWithoutBoard?: boolean;
}

/** The tabs of the side column. Each stays mounted while another is in front. */
export const TABS: readonly Tab[] = [
  { id: "requests", label: "Requests", Panel: RequestsTab },
  { id: "box", label: "Box", Panel: BoxTab },
  { id: "questions", label: "Questions", Panel: QuestionsTab },
  { id: "result", label: "Result", Panel: ResultTab, worksWithoutBoard: true },
  { id: "interview", label: "Interview", Panel: InterviewTab },
];
