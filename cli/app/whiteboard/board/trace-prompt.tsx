import type { ReactNode } from "react";
import { capacityOf } from "../../../../graders/designs/index.ts";
import { useTracing } from "../state/use-tracing.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import { useDispatch } from "../state/use-ui.ts";

/** Says where the next arrow starts, which can be any box that the request has reached. */
export function TracePrompt(): ReactNode {
  const { board } = useWhiteboard();
  const dispatch = useDispatch();
  const { caller, formerCaller, place, call } = useTracing();
  if (caller === undefined) return `Click the box where ${place?.diagram.name} starts.`;
  const reached = place?.diagram.steps.slice(0, place.count).flatMap(({ from, to }) => [from, to]);
  const callers = board.boxes.filter(
    (box) =>
      box === caller ||
      reached?.includes(box.name) === true ||
      ["outside", "logic"].includes(capacityOf(box).role),
  );
  return (
    <>
      <b>
        {formerCaller ? "You went back, and drew no arrow." : `Drawing ${place?.diagram.name}.`}
      </b>{" "}
      <label>
        Next arrow from{" "}
        <select value={caller.name} onChange={({ target }) => dispatch.chooseCaller(target.value)}>
          {callers.map(({ name, line }) => (
            <option key={`${line} ${name}`} value={name} translate="no">
              {name}
            </option>
          ))}
        </select>
      </label>{" "}
      {formerCaller ? (
        <button
          type="button"
          className="link"
          onClick={({ currentTarget }) => {
            // This button is about to vanish, and the focus would be lost with it.
            currentTarget
              .closest(".whiteboard")
              ?.querySelector<HTMLElement>(".canvas")
              ?.focus({ preventScroll: true });
            call(formerCaller, caller);
          }}
        >
          Draw {formerCaller.name} → {caller.name} instead
        </button>
      ) : (
        "Click where it goes."
      )}
    </>
  );
}
