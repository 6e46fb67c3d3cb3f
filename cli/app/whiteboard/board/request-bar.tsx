import type { ReactElement } from "react";
import {
  type Diagram,
  duration,
  messageOf,
  needsOf,
  type Outcome,
  type PathOutcome,
  undrawnSteps,
} from "../../../../graders/designs/index.ts";
import { useTracing } from "../state/use-tracing.ts";
import { type Whiteboard, useWhiteboard } from "../state/whiteboard.ts";
import { OpenCount } from "../steps/open-count.tsx";
import { questionsIn } from "../steps/place-questions.ts";
import { gistOf } from "../text/edit-message.ts";
import { outcomeOf } from "./path-outcome.ts";
import { unfinishedRequest } from "../state/unfinished-request.ts";
import { TracePrompt } from "./trace-prompt.tsx";
import { useDispatch } from "../state/use-ui.ts";
import { ActionButton } from "../actions/action-button.tsx";
import { pageActions } from "../actions/page-actions.ts";

/** Above the board: each request with its time, and one line on what to do or what is happening. */
export function RequestBar({ playing }: { readonly playing: number | undefined }): ReactElement {
  const whiteboard = useWhiteboard();
  const { board, diagram, optional, questions } = whiteboard;
  const dispatch = useDispatch();
  const { isTracing } = useTracing();
  const step = diagram?.steps[playing ?? -1];
  const isBroken =
    whiteboard.outcome?.boxes.some(({ isDown, use = 0 }) => isDown || use > 1) === true;
  return (
    <div className="request-bar">
      <div className="chips" role="group" aria-label="Show a request">
        {board.diagrams
          .filter(({ isJob, steps }) => !isJob || steps.length > 0)
          .map((it) => {
            const { text, isBad } = summaryOf(whiteboard, it);
            return (
              <button
                key={it.line}
                title={whiteboard.subject?.task.requests[it.id]?.label}
                type="button"
                className={`chip ${isBad ? "bad" : ""} ${it.steps.length === 0 ? "empty" : ""}`}
                aria-pressed={it === diagram}
                onClick={() =>
                  it === diagram && !isTracing
                    ? dispatch.deselectRequest()
                    : dispatch.selectRequest(it)
                }
              >
                {it.id}
                {questionsIn(questions, it).length > 0 && (
                  <span className="mark" role="img" aria-label="has a question">
                    {" "}
                    ?
                  </span>
                )}{" "}
                {text === "" ? (
                  <small>
                    {it.steps.length > 0
                      ? `${it.steps.length} step${it.steps.length === 1 ? "" : "s"}`
                      : optional.includes(it.id)
                        ? "optional"
                        : "to draw"}
                  </small>
                ) : (
                  <b>{text}</b>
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
          {isTracing && <TracePrompt />}
        </p>
        {whiteboard.ui.isRunLocked && <OpenCount />}
        {diagram !== undefined && (
          <ActionButton action={pageActions(whiteboard, dispatch).toggleTracing} />
        )}
      </div>
    </div>
  );
}

function summaryOf(whiteboard: Whiteboard, diagram: Diagram): { text: string; isBad: boolean } {
  const { stoppedBy, overloadedBy, degradedBy, latency } = outcomeOf(whiteboard, diagram) ?? {};
  const { calculation, findings = [], report } = whiteboard.run ?? {};
  const plan = report?.design?.isComputed === false ? calculation?.plan : undefined;
  if (stoppedBy !== undefined) return { text: "fails", isBad: true };
  if (overloadedBy !== undefined) return { text: "overloaded", isBad: true };
  if (degradedBy !== undefined) return { text: "degraded", isBad: true };
  if (findings.some(({ check, isGate }) => isGate && check === `request.${diagram.id}`))
    return { text: "to fix", isBad: true };
  // Nobody waits for that box, but the request's work piles up there.
  const isBehind = whiteboard.outcome?.boxes.some(
    ({ name, overload }) => overload !== undefined && diagram.steps.some(({ to }) => to === name),
  );
  if (isBehind === true) return { text: "falls behind", isBad: true };
  const isUnfinished =
    plan !== undefined && undrawnSteps(needsOf(plan.task, diagram.id, plan)).length > 0;
  if (latency === undefined || isUnfinished) return { text: "", isBad: false };
  const isSlow = latency.ms > latency.limitMs;
  return { text: isSlow ? "too slow" : duration(latency.ms), isBad: isSlow };
}

/** The most pressing thing to say about the load, or else, in a round, what is left to draw. */
function hintOf(whiteboard: Whiteboard): string {
  const { board, diagram, run, outcome } = whiteboard;
  if (outcome !== undefined) return loadHint(whiteboard, outcome, outcomeOf(whiteboard, diagram));
  const untraced = unfinishedRequest(whiteboard)?.id;
  if (run !== undefined) return "Load flows as soon as you draw the first arrow of a request.";
  if (board.boxes.length < 2)
    return "Start with your boxes: drag them from the palette, or click them.";
  if (untraced !== undefined)
    return `Pick ${untraced} above, and click the boxes that it passes through.`;
  return "Size your stores and your busiest service.";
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
  if (overload !== undefined) return messageOf(overload).what;
  const degraded = requests.find(({ degradedBy }) => degradedBy !== undefined);
  if (degraded !== undefined)
    return `${degraded.request} is still answered, but without what it needs ${degraded.degradedBy} for.`;
  const design = whiteboard.run?.report.design;
  if (design?.isComputed === false)
    return `This is the load of what you have drawn so far: ${design.requests.traced} of ${design.requests.asked} requests.`;
  if (own?.latency === undefined)
    return "Pick a request to follow it, turn up the traffic, or click a box to break it.";
  const { ms, limitMs, msByLine } = own.latency;
  const internetMs = ms - [...msByLine.values()].reduce((a, b) => a + b, 0);
  const internet = internetMs < 1 ? "" : `, ${duration(internetMs)} of that on the internet`;
  return `${own.request} takes ${duration(ms)}${internet}. The limit is ${duration(limitMs)}.`;
}
