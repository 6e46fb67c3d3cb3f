import type { CSSProperties, ReactNode } from "react";
import type { Trace } from "../../../graders/model/index.ts";
import { familyOfLane } from "../boxes/part-families.ts";

type Row = Trace["rows"][number];

const CLIENTS = "clients";

/**
 * Draws a trace as a sequence diagram: a line per node, one for all clients, and a row per event.
 * It is HTML rather than a picture, so that labels wrap on a narrow screen.
 */
export function TraceDiagram({ lanes, rows }: Trace): ReactNode {
  const columns = [...new Set(lanes.map(columnOf))];
  const xOf = (lane: string): number => (columns.indexOf(columnOf(lane)) + 0.5) / columns.length;
  return (
    <div
      className="story"
      translate="no"
      style={{ "--lanes": Math.max(1, columns.length) } as CSSProperties}
    >
      <div className="heads" aria-hidden="true">
        <span className="time">ms</span>
        <div>
          {columns.map((column) => (
            <b key={column} className={familyOfLane(column === CLIENTS ? "client" : column)}>
              {column}
            </b>
          ))}
        </div>
      </div>
      <ol>
        {rows.map((row, at) => (
          <EventRow key={at} row={row} xOf={xOf} />
        ))}
      </ol>
    </div>
  );
}

/** The cluster and the faults that a trace was made with. */
export function TraceSetting({ setting, setup, steps, faults, hidden }: Trace): ReactNode {
  return (
    <>
      <p>{steps === undefined ? setting : `${steps} (${setting})`}</p>
      {setup !== undefined && <p>{`Setup: ${setup}`}</p>}
      {faults.length > 0 && (
        <ul>
          {faults.map((fault, at) => (
            <li key={at}>{fault}</li>
          ))}
        </ul>
      )}
      {hidden > 0 && <p className="soft">Events left out: {hidden}.</p>}
    </>
  );
}

export function isClient(lane: string): boolean {
  return lane.startsWith("c") && lane !== "cache";
}

function columnOf(lane: string): string {
  return isClient(lane) ? CLIENTS : lane;
}

function EventRow({ row, xOf }: { row: Row; xOf: (lane: string) => number }): ReactNode {
  const { at, lane, from = lane, kind, text } = row;
  if (lane === "")
    return (
      <li className="gap">
        <span className="time" />
        <div>{text}</div>
      </li>
    );
  const [start, end] = [xOf(from), xOf(lane)];
  const shape = start === end ? "spot" : start < end ? "arrow right" : "arrow left";
  const route = row.from === undefined ? lane : `${from}→${lane}`;
  const place = {
    "--left": percent(Math.min(start, end)),
    "--span": percent(Math.abs(end - start)),
    "--chars": route.length + text.length + 2,
  };
  return (
    <li className={row.fault === true ? `${kind} fault` : kind} style={place as CSSProperties}>
      <span className="time">{at}</span>
      <div>
        <p>
          <b>{route}</b> {text}
        </p>
        <i className={shape} />
      </div>
    </li>
  );
}

function percent(fraction: number): string {
  return `${(100 * fraction).toFixed(2)}%`;
}
