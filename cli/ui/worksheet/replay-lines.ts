import { type Replay, statementOf, type StoredValue } from "../../../graders/designs/index.ts";
import { withoutControls } from "../../../graders/model/index.ts";
import { padEnd } from "../text/fit.ts";
import { textWidth } from "../text/style.ts";
import { wrap } from "../text/wrap.ts";
import { EXAMPLE_NOTE } from "./run-words.ts";

const SEPARATOR = " | ";
const MIN_LANE_WIDTH = 18;
/** A longer title of a stored value is wrapped. */
const MAX_TITLE_WIDTH = 12;

/**
 * A replay as a table, with a column for each lane and each stored value. If that does not fit the width, it
 * is a numbered list.
 */
export function replayTable(replay: Replay, width: number): string[] {
  const { lanes, stored, steps, end } = replay;
  const titles = stored.map((it) => titleOf(it, stored));
  const valueWidths = stored.map(({ start }, at) => {
    const title = titles[at] ?? "";
    const unbroken = [start, ...title.split(" "), ...steps.map(({ values }) => values[at] ?? "")];
    return Math.max(Math.min(textWidth(title), MAX_TITLE_WIDTH), ...unbroken.map(textWidth));
  });
  let room = width - SEPARATOR.length * (lanes.length + stored.length - 1);
  for (const valueWidth of valueWidths) room -= valueWidth;
  const laneWidth = Math.floor(room / lanes.length);
  if (laneWidth < MIN_LANE_WIDTH) return replayList(replay, width);

  const rows = [[...lanes.map(() => ""), ...stored.map(({ start }) => start)]];
  for (const step of steps)
    rows.push([
      ...lanes.map((_, at) => (at === step.lane ? statementOf(step) : "")),
      ...step.values,
    ]);
  const laneWidths = lanes.map((title, at) => {
    const cells = [title, ...rows.map((row) => row[at] ?? "")];
    return Math.min(laneWidth, Math.max(...cells.map(textWidth)));
  });
  const widths = [...laneWidths, ...valueWidths];
  return [
    ...wrapped(headingOf(replay), width),
    ...rowLines([...lanes, ...titles], widths),
    widths.map((it) => "-".repeat(it)).join("-+-"),
    ...(stored.length === 0 ? rows.slice(1) : rows).flatMap((row) => rowLines(row, widths)),
    ...wrapped(statementOf(end), width),
  ];
}

/** A replay as numbered sentences, for a narrow terminal or a screen reader. A value is named when it changes. */
export function replayList(replay: Replay, width: number): string[] {
  const { lanes, stored, steps, end } = replay;
  let before: readonly string[] = [];
  const changes = (values: readonly string[]): string => {
    const changed: string[] = [];
    for (const [at, it] of stored.entries())
      if (values[at] !== before[at]) changed.push(`${titleOf(it, stored)}: ${values[at]}`);
    before = values;
    return changed.join(", ");
  };
  const lines = wrapped(headingOf(replay), width);
  const start = changes(stored.map((it) => it.start));
  if (start !== "") lines.push(...wrapped(`At first, ${start}.`, width));
  for (const [at, step] of steps.entries()) {
    const lane = lanes.length > 1 ? `(${lanes[step.lane]}) ` : "";
    const changed = changes(step.values);
    const text = `${at + 1}. ${lane}${statementOf(step)}${changed === "" ? "" : ` Now ${changed}.`}`;
    lines.push(...wrapped(text, width, "   "));
  }
  return [...lines, ...wrapped(statementOf(end), width)];
}

function headingOf(replay: Replay): string {
  const title = "blockedAt" in replay ? "How your design handles it" : "How it goes wrong";
  return `${title} (${EXAMPLE_NOTE}):`;
}

/** The data's name, with its box if another box keeps the same data. */
function titleOf({ box, data, ownName = data }: StoredValue, all: readonly StoredValue[]): string {
  if (data === "") return box;
  return all.filter((it) => it.data === data).length > 1 ? `${ownName} in ${box}` : ownName;
}

function rowLines(cells: readonly string[], widths: readonly number[]): string[] {
  const columns = cells.map((cell, at) => wrapped(cell, widths[at] ?? 0, " "));
  const height = Math.max(...columns.map(({ length }) => length));
  const lines: string[] = [];
  for (let row = 0; row < height; row++) {
    const parts = columns.map((column, at) => padEnd(column[row] ?? "", widths[at] ?? 0));
    lines.push(parts.join(SEPARATOR).trimEnd());
  }
  return lines;
}

function wrapped(text: string, width: number, indent = ""): string[] {
  return wrap(withoutControls(text), width, "", indent).split("\n");
}
