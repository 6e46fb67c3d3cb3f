import type { ReactElement } from "react";
import { duration } from "../../../../graders/designs/index.ts";
import { outcomeOf } from "../board/path-outcome.ts";
import { requestTrouble, toneOf } from "../board/trouble.ts";
import { useWhiteboard } from "../state/whiteboard.ts";
import type { ViewerProps } from "./viewer-props.ts";

/** Each drawn request and job, with its latency against its limit. */
export function RequestSwitch({ onShow }: Pick<ViewerProps, "onShow">): ReactElement {
  const whiteboard = useWhiteboard();
  const { board, diagram, subject } = whiteboard;
  return (
    <div className="chips" role="group" aria-label="Show a request">
      <button
        type="button"
        className="chip"
        aria-pressed={diagram === undefined}
        onClick={() => onShow(undefined)}
      >
        Whole design
      </button>
      {board.diagrams
        .filter(({ steps }) => steps.length > 0)
        .map((it) => {
          const trouble = requestTrouble(whiteboard, it);
          const { latency, overloadedBy } = outcomeOf(whiteboard, it) ?? {};
          const time =
            latency && overloadedBy === undefined
              ? `${duration(latency.ms)} of ${duration(latency.limitMs)}`
              : undefined;
          const text =
            latency && latency.ms > latency.limitMs
              ? (time ?? trouble?.text)
              : (trouble?.text ?? time);
          return (
            <button
              key={it.id}
              type="button"
              title={subject?.task.requests[it.id]?.label}
              className={`chip ${toneOf(trouble)}`}
              aria-pressed={it === diagram}
              ref={it === diagram ? bringIntoView : undefined}
              onClick={() => onShow(it.id)}
            >
              {it.name}{" "}
              {text === undefined ? it.isJob && <small>background job</small> : <b>{text}</b>}
            </button>
          );
        })}
    </div>
  );
}

/** Scrolls only the bar, since `scrollIntoView` would move the page too. */
function bringIntoView(chip: HTMLElement | null): void {
  const bar = chip?.parentElement;
  if (chip && bar) bar.scrollLeft = chip.offsetLeft - (bar.clientWidth - chip.offsetWidth) / 2;
}
