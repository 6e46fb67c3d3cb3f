import { type ReactElement, type ReactNode, useMemo } from "react";
import { readSheet, scenarioRunsOf } from "../../../../graders/designs/index.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { RunCode } from "../watch/run-code.tsx";

interface Props extends Record<"story" | "expected" | "got", string> {
  readonly challenge: string | undefined;
  readonly isEditing: boolean;
}

/** A scenario that has failed. It names no fix. */
export function TestOutcome({ story, expected, got, challenge, isEditing }: Props): ReactElement {
  return (
    <>
      <p className="test-story">{story}</p>
      <dl className="test-outcome">
        <dt>Expected</dt>
        <dd>{expected}</dd>
        <dt>Got</dt>
        <dd>{got}</dd>
      </dl>
      {isEditing && challenge !== undefined && <WrongStatement challenge={challenge} />}
    </>
  );
}

/** The first wrong step with its values, for the time in which the editor covers the run. */
function WrongStatement({ challenge }: { readonly challenge: string }): ReactNode {
  const { subject, sheet } = useWhiteboard();
  const [run] = useMemo(
    () => scenarioRunsOf(subject, readSheet(sheet.text).worksheet, challenge),
    [subject, sheet.text, challenge],
  );
  const step = run?.wrong && run.steps[run.wrong.index];
  if (step === undefined) return undefined;
  return (
    <>
      <p className="soft">The first wrong step, by {step.actor}:</p>
      <RunCode code={step.code} />
    </>
  );
}
