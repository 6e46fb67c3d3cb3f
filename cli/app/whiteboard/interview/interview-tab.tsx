import { type ReactElement, type ReactNode, use, useState } from "react";
import {
  LENGTHS,
  LEVELS,
  type Level,
} from "../../../../graders/worksheet/interview/session-event.ts";
import { RoundReport } from "./round-report.tsx";
import { type Round, RoundContext } from "./use-round.ts";

/** Before a round, its choices. After it, its report. */
export function InterviewTab({ isActive }: { readonly isActive: boolean }): ReactNode {
  const round = use(RoundContext);
  if (round === undefined || !isActive) return undefined;
  const { live, start, close } = round;
  if (live === undefined) return <Choices start={start} />;
  if (live.session.isDone) return <RoundReport session={live.session} close={close} />;
  return <p>The interview is under way. Run is off until it ends, and then its report is here.</p>;
}

function Choices({ start }: Pick<Round, "start">): ReactElement {
  const [level, setLevel] = useState<Level>("mid");
  const [minutes, setMinutes] = useState(45);
  return (
    <>
      <p>
        Design this system against the clock. The interviewer answers your questions, asks for three
        estimates and a first design, and then looks for its weakest point.
      </p>
      <p>You start from a blank sheet, and Run is off until the end.</p>
      <div className="row">
        <select
          aria-label="Level"
          value={level}
          onChange={({ target }) => setLevel(target.value as Level)}
        >
          {LEVELS.map((it) => (
            <option key={it} value={it}>
              {it} level
            </option>
          ))}
        </select>
        <select
          aria-label="Length"
          value={minutes}
          onChange={({ target }) => setMinutes(Number(target.value))}
        >
          {LENGTHS.map((it) => (
            <option key={it} value={it}>
              {it} minutes
            </option>
          ))}
        </select>
        <button type="button" className="primary" onClick={() => start({ level, minutes })}>
          Start the interview
        </button>
      </div>
    </>
  );
}
