import { type ReactNode, useState } from "react";
import { guideStage, nextMove } from "../../../../graders/designs/index.ts";
import { readStored, store } from "../../data/browser-storage.ts";
import { usePage } from "../state/page.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { GuideCard } from "./guide-card.tsx";
import { MoveCard } from "./move-card.tsx";

const GUIDE_KEY = "kata-guided-start";

/** Names the one thing to do next. In a round, that is up to the interviewer. */
export function Coach({ offersGuide }: { readonly offersGuide: boolean }): ReactNode {
  const { run, ui, sheet } = useWhiteboard();
  const { system, audience, markdown } = usePage();
  const [isGuided, setGuided] = useState(
    () => offersGuide && (sheet.text === markdown || readStored(GUIDE_KEY) === undefined),
  );
  if (run?.calculation === undefined || audience !== "candidate") return undefined;
  const { report, calculation, findings } = run;
  const stage = isGuided ? guideStage(system.slug, calculation) : undefined;
  const leave = (): void => {
    store(GUIDE_KEY, "left");
    setGuided(false);
  };
  return stage === undefined ? (
    <MoveCard report={report} move={nextMove(report, calculation.plan, findings, ui.diagram)} />
  ) : (
    <GuideCard stage={stage} onLeave={leave} />
  );
}
