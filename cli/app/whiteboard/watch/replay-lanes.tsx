import { type CSSProperties, Fragment, type ReactElement, useEffect, useRef } from "react";
import { findBox, type Replay } from "../../../../graders/designs/index.ts";
import { FAMILY_OF_KIND } from "../../../ui/boxes/box-colors.ts";
import { Icon } from "../../controls/icon.tsx";
import { useWhiteboard } from "../state/whiteboard.ts";
import type { Player } from "./player.tsx";
import { cellsAt, isFault } from "./replay-tape.ts";
import { actionOf, actorOf, letterOf } from "./replay-words.ts";

interface Props {
  readonly replay: Replay;
  readonly player: Player;
}

/** A replay's timeline as a grid. Its rows are the first lane, each stored value, and then the other lanes. */
export function ReplayLanes({ replay, player: { at, seek } }: Props): ReactElement {
  const { board } = useWhiteboard();
  const { lanes, stored, steps } = replay;
  const current = useRef<HTMLElement>(null);
  useEffect(() => {
    const { parentElement: grid, offsetLeft = 0, offsetWidth = 0 } = current.current ?? {};
    // Scroll only horizontally. `scrollIntoView` would also scroll the tray on a phone.
    if (grid) grid.scrollLeft = offsetLeft + offsetWidth - grid.clientWidth;
  }, [at]);

  // Add a column of initial values if the first step changes any of them.
  const showsStart = stored.some(({ start }, index) => start !== steps[0]?.values[index]);
  const firstColumn = showsStart ? 3 : 2;
  const tapeRow = (index: number): number => 3 + index;
  const laneRow = (lane: number): number => (lane === 0 ? 1 : tapeRow(stored.length) + lane);
  const later = lanes.length > 1 ? ` var(--gap) repeat(${lanes.length - 1}, auto)` : "";
  const template: CSSProperties = {
    gridTemplateRows: `auto var(--gap) repeat(${stored.length}, auto)${later}`,
    gridTemplateColumns: `max-content ${showsStart ? "max-content" : ""} repeat(${steps.length}, minmax(max-content, 1fr))`,
  };
  const actors = new Set(steps.map(actorOf));
  return (
    <div className="replay-lanes" style={template}>
      <i ref={current} className="replay-now" style={{ gridColumn: firstColumn + at }} />
      {lanes.map((title, lane) => (
        <Fragment key={lane}>
          <b className="replay-name" data-lane={lane} style={{ gridRow: laneRow(lane) }}>
            <i>{letterOf(lane)}</i>
            <span>{title.replace(`${letterOf(lane)}: `, "")}</span>
          </b>
          <i className="replay-line" style={{ gridRow: laneRow(lane) }} />
        </Fragment>
      ))}
      {stored.map(({ box, data, start }, index) => {
        const { kind = "sql" } = findBox(board, box) ?? {};
        const style = { gridRow: tapeRow(index) };
        return (
          <div key={index} className={`replay-group ${FAMILY_OF_KIND[kind]}`} aria-hidden="true">
            <b className="replay-name" style={style} title={box}>
              <Icon name={kind} />
              <span translate="no">{data || box}</span>
            </b>
            <i className="replay-tape" style={style} />
            {showsStart && (
              <span className="replay-cell soft" style={{ ...style, gridColumn: 2 }}>
                {start}
              </span>
            )}
          </div>
        );
      })}
      {steps.map((step, index) => {
        const gridColumn = firstColumn + index;
        const row = laneRow(step.lane);
        return (
          <div key={index} className="replay-group" data-lane={step.lane} data-ahead={index > at}>
            <button
              type="button"
              data-tone={isFault(step) ? "bad" : undefined}
              aria-current={index === at ? "step" : undefined}
              style={{ gridColumn, gridRow: row }}
              onClick={() => seek(index)}
            >
              {(actors.size > 1 || isFault(step)) && <small translate="no">{actorOf(step)}</small>}
              <span>{actionOf(step)}</span>
            </button>
            {cellsAt(replay, index).map(({ value, lost, isWrong, access }, place) => {
              const tape = tapeRow(place);
              const between = `${Math.min(row, tape) + 1} / ${Math.max(row, tape)}`;
              // With several stored values, show only the first cell and accessed or wrong cells, to limit clutter.
              const isNews = access !== undefined || isWrong || gridColumn === 2;
              if (stored.length > 1 && !isNews) return undefined;
              return (
                <Fragment key={place}>
                  {access && (
                    <i
                      className="replay-arrow"
                      data-up={(access === "read") === row < tape}
                      style={{ gridColumn, gridRow: between }}
                    />
                  )}
                  <span
                    className="replay-cell"
                    data-tone={isWrong ? "bad" : undefined}
                    aria-hidden="true"
                    style={{ gridColumn, gridRow: tape }}
                  >
                    {lost !== undefined && <del>{lost}</del>} {value}
                  </span>
                </Fragment>
              );
            })}
          </div>
        );
      })}
    </div>
  );
}
