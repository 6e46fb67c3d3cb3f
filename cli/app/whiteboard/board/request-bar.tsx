import type { ReactElement } from "react";
import { duration } from "../../../../graders/worksheet/design/checks/check-latency.ts";
import type { Outcome, PathOutcome } from "../../../../graders/worksheet/design/what-if.ts";
import { useTracing } from "../state/use-tracing.ts";
import { type Whiteboard, useWhiteboard } from "../state/whiteboard.ts";
import { OpenCount } from "../steps/open-count.tsx";
import { questionsIn } from "../steps/place-questions.ts";
import { gistOf } from "../text/edit-message.ts";
import { outcomeOf } from "./board-elements.ts";

/** Above the board: each request with its time, and one line on what to do or what is happening. */
export function RequestBar({ playing }: { readonly playing: number | undefined }): ReactElement {
  const whiteboard = useWhiteboard();
  const { board, diagram, optional, questions, setUi } = whiteboard;
  const tracing = useTracing();
  const { isTracing, caller } = tracing;
  const step = diagram?.steps[playing ?? -1];
  const isBroken =
    whiteboard.outcome?.boxes.some(({ isDown, use = 0 }) => isDown || use > 1) === true;
  return (
    <div className="request-bar">
      <div className="chips" role="group" aria-label="Show a request">
        {board.diagrams
          .filter(({ isJob, steps }) => !isJob || steps.length > 0)
          .map((it) => {
            const { text, isBad } = summaryOf(outcomeOf(whiteboard, it));
            return (
              <button
                key={it.line}
                type="button"
                className={`chip ${isBad ? "bad" : ""} ${it.steps.length === 0 ? "empty" : ""}`}
                aria-pressed={it === diagram}
                onClick={() =>
                  it === diagram && whiteboard.outcome === undefined && !isTracing
                    ? setUi({ diagram: undefined })
                    : tracing.select(it)
                }
              >
                {it.id} {text !== "" && <b>{text}</b>}
                {optional.includes(it.id) && <span className="soft"> optional</span>}
                {questionsIn(questions, it).length > 0 && (
                  <span className="mark" role="img" aria-label="has a question">
                    {" "}
                    ?
                  </span>
                )}
              </button>
            );
          })}
      </div>
      <div
        className={`hint ${isTracing ? "tracing" : isBroken && step === undefined ? "bad" : ""}`}
      >
        <p role="status" aria-busy={step !== undefined}>
          {!isTracing &&
            (step
              ? `${(playing ?? 0) + 1}. ${step.from} → ${step.to}: ${gistOf(step.text)}`
              : hintOf(whiteboard))}
          {isTracing && caller === undefined && `Click the box where ${diagram?.id} starts.`}
          {isTracing && caller !== undefined && (
            <>
              Click the box that <b>{caller.name}</b> calls next, or an earlier box to go on from
              there.
            </>
          )}
        </p>
        <OpenCount />
        {diagram !== undefined && (
          <button
            type="button"
            className={isTracing ? "primary" : ""}
            onClick={isTracing ? tracing.stop : tracing.start}
          >
            {isTracing ? "Done" : "Trace"}
          </button>
        )}
      </div>
    </div>
  );
}

function summaryOf(path: PathOutcome | undefined): { text: string; isBad: boolean } {
  const { stoppedBy, overloadedBy, degradedBy, latency } = path ?? {};
  if (stoppedBy !== undefined) return { text: "fails", isBad: true };
  if (overloadedBy !== undefined) return { text: "overloaded", isBad: true };
  if (degradedBy !== undefined) return { text: "degraded", isBad: true };
  if (latency === undefined) return { text: "", isBad: false };
  const isSlow = latency.ms > latency.limitMs;
  return { text: duration(latency.ms) + (isSlow ? ", too slow" : ""), isBad: isSlow };
}

/** The most pressing thing to say about the load, or else the next thing to do. */
function hintOf(whiteboard: Whiteboard): string {
  const { board, diagram, run, outcome, ui } = whiteboard;
  if (outcome !== undefined) return loadHint(whiteboard, outcome, outcomeOf(whiteboard, diagram));
  const untraced = nextToTrace(whiteboard);
  if (run !== undefined)
    return "Load flows as soon as you trace a request, and its lines are confirmed.";
  if (board.boxes.length < 2)
    return "Start with your boxes: drag them from the palette, or click them.";
  if (untraced !== undefined)
    return `Pick ${untraced} above, and click the boxes that it passes through.`;
  return `Size your stores and your busiest service${ui.isRunLocked ? "" : ", then press Run"}.`;
}

function nextToTrace({ board, optional }: Whiteboard): string | undefined {
  return board.diagrams.find(
    ({ id, isJob, steps }) => !isJob && steps.length === 0 && !optional.includes(id),
  )?.id;
}

function loadHint(
  whiteboard: Whiteboard,
  { boxes, paths }: Outcome,
  own: PathOutcome | undefined,
): string {
  const requests = own === undefined ? paths.filter(({ request }) => request !== null) : [own];
  const stopped = requests.find(({ stoppedBy }) => stoppedBy !== undefined);
  if (stopped !== undefined) return `${stopped.request} fails without ${stopped.stoppedBy}.`;
  const fullest = boxes.toSorted((a, b) => (b.use ?? 0) - (a.use ?? 0))[0];
  const { overload } = boxes.find(({ name }) => name === own?.overloadedBy) ?? fullest ?? {};
  if (overload !== undefined) return `${overload}.`;
  const degraded = requests.find(({ degradedBy }) => degradedBy !== undefined);
  if (degraded !== undefined)
    return `${degraded.request} is still answered, but without what it needs ${degraded.degradedBy} for.`;
  const design = whiteboard.run?.report.design;
  if (design?.isComputed === false) {
    const next = nextToTrace(whiteboard);
    return next === undefined
      ? "Not every request works yet. Result says what is missing."
      : `Pick ${next} above, and trace it to add its load.`;
  }
  const unsized = design?.checks.find(({ id }) => id === "sizes")?.faults[0]?.box;
  if (unsized !== undefined) return `Click ${unsized}, and answer the question about its size.`;
  if (own?.latency === undefined)
    return "Pick a request to follow it, turn up the traffic, or break something.";
  const { ms, limitMs, msByLine } = own.latency;
  const internetMs = ms - [...msByLine.values()].reduce((a, b) => a + b, 0);
  const internet = internetMs < 1 ? "" : `, ${duration(internetMs)} of that on the internet`;
  return `${own.request} takes ${duration(ms)}${internet}. The limit is ${duration(limitMs)}.`;
}
