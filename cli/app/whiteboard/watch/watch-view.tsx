import type { ReactElement } from "react";
import type { ReportedFinding } from "../../../../graders/designs/index.ts";
import { Button } from "../../../ui/parts/button.tsx";
import { Canvas } from "../canvas/canvas.tsx";
import { useDispatch } from "../state/use-ui.ts";
import type { Whiteboard } from "../state/whiteboard.ts";
import { pageOfFinding } from "./choose-evidence.ts";
import { useEvidence } from "./use-evidence.tsx";

interface Props {
  readonly finding?: ReportedFinding;
  readonly number?: number;
  readonly headline?: string;
  readonly text?: string;
  readonly onFix?: () => void;
  readonly onClose: () => void;
}

export function canWatch({ run }: Whiteboard, finding: ReportedFinding): boolean {
  const page = run?.calculation && pageOfFinding(run.calculation, finding);
  return page !== undefined && page.kind !== "path";
}

/** The evidence for a finding, or else the experiments, in place of the whole stage. */
export function WatchView({ finding, onFix, onClose }: Props): ReactElement {
  const { canvas, tray } = useEvidence({ finding, isExperiment: finding === undefined });
  return (
    <Canvas {...canvas} bottomPx={280} onBoxClick={useDispatch().selectBox}>
      <section className="tray">
        <Button onClick={onFix ?? onClose}>{onFix ? "Fix it" : "Done"}</Button>
        {tray}
      </section>
    </Canvas>
  );
}
