import type { ComponentType } from "react";
import type { DrillKind } from "../../../../graders/study/index.ts";
import { onFirstUse } from "../../controls/on-first-use.ts";
import type { DrillProps } from "./drill-props.ts";
import { EstimateDrill } from "./estimate-drill.tsx";
import { FollowUpDrill } from "./follow-up-drill.tsx";

/** The component that asks each kind of drill. */
export const DRILL_VIEWS: Readonly<Record<DrillKind, ComponentType<DrillProps>>> = {
  // Only this kind shows a board, whose code is large.
  flaw: onFirstUse(async () => (await import("./flaw/flaw-drill.tsx")).FlawDrill),
  "follow-up": FollowUpDrill,
  estimate: EstimateDrill,
};
