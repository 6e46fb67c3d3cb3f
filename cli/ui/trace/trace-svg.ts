import type { Trace } from "../../../graders/index.ts";
import { escapeMarkup } from "../page/escape-markup.ts";

type Row = Trace["rows"][number];

const LEFT = 70;
const TOP = 46;
const ROW_HEIGHT = 30;
const WIDTH = 1_040;
/** The width of all lanes together. Captions get the rest, where no arrow can cross them. */
const LANES_WIDTH = 450;
const CAPTIONS_LEFT = LEFT + LANES_WIDTH + 10;
const CHAR_WIDTH = 7.3;

/**
 * Draws a trace as a space-time diagram: a vertical line per node or client, time running down, and
 * an arrow per message. Self-contained: no script, font or image.
 */
export function traceSvg(trace: Trace): string {
  const { lanes, rows } = trace;
  const x = new Map(
    lanes.map((lane, index) => [
      lane,
      Math.round(LEFT + ((index + 0.5) * LANES_WIDTH) / lanes.length),
    ]),
  );
  const height = TOP + (rows.length + 1) * ROW_HEIGHT;
  const at = (time: number): number => TOP + ROW_HEIGHT * positionOf(time, rows);
  const drawn = rows.map((row, index) => drawRow(row, TOP + ROW_HEIGHT * (index + 1), x, at));
  const heads = lanes.map((lane) => {
    const laneX = x.get(lane) ?? 0;
    return (
      `<line class="lane" x1="${laneX}" y1="${TOP - 12}" x2="${laneX}" y2="${height - 8}"/>` +
      `<text class="head" x="${laneX}" y="${TOP - 22}">${escapeMarkup(lane)}</text>`
    );
  });
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" class="story" viewBox="0 0 ${WIDTH} ${height}" width="${WIDTH}" height="${height}" role="img">`,
    `<title>${escapeMarkup(`What happened: ${trace.setting}`)}</title>`,
    `<defs><marker id="arrow" viewBox="0 0 10 10" refX="9" refY="5" markerWidth="7" markerHeight="7" orient="auto-start-reverse"><path class="tip" d="M0 0 10 5 0 10z"/></marker></defs>`,
    `<text class="time" x="${LEFT - 12}" y="${TOP - 22}">ms</text>`,
    ...heads,
    ...drawn,
    "</svg>",
  ].join("\n");
}

function drawRow(
  row: Row,
  y: number,
  x: ReadonlyMap<string, number>,
  yOf: (time: number) => number,
): string {
  if (row.lane === "") {
    return `<text class="gap" x="${CAPTIONS_LEFT}" y="${y}">${escapeMarkup(row.text)}</text>`;
  }
  const laneX = x.get(row.lane) ?? 0;
  const time = `<text class="time" x="${LEFT - 12}" y="${y + 4}">${row.at}</text>`;
  if (row.from === undefined) return time + note(row, laneX, y);
  const start = x.get(row.from) ?? 0;
  const startY = Math.min(yOf(row.sentAt ?? row.at), y);
  if (row.kind === "lost") {
    const endX = start + (laneX - start) * 0.7;
    const cross = `<path class="cross" d="M${endX - 5} ${y - 5}l10 10m0-10l-10 10"/>`;
    const line = `<line class="lost" x1="${start}" y1="${startY}" x2="${endX}" y2="${y}"/>`;
    return time + line + cross + caption(row.text, endX, y, "lost-text");
  }
  const line = `<line class="arrow" x1="${start}" y1="${startY}" x2="${laneX}" y2="${y}" marker-end="url(#arrow)"/>`;
  return time + line + caption(row.text, laneX, y, "caption");
}

function note(row: Row, x: number, y: number): string {
  const shape = {
    crash: `<path class="cross" d="M${x - 7} ${y - 7}l14 14m0-14l-14 14"/>`,
    boot: `<circle class="boot" cx="${x}" cy="${y}" r="6"/>`,
    output: `<rect class="output" x="${x - 6}" y="${y - 6}" width="12" height="12"/>`,
  };
  const special = row.kind in shape ? shape[row.kind as keyof typeof shape] : undefined;
  const mark = special ?? `<circle class="dot" cx="${x}" cy="${y}" r="4"/>`;
  const className = row.kind === "output" || row.kind === "crash" ? "caption loud" : "caption";
  return mark + caption(row.text, x, y, className);
}

/** To the right of all lanes, with a dotted line from the event. */
function caption(text: string, x: number, y: number, className: string): string {
  const maxLength = Math.floor((WIDTH - CAPTIONS_LEFT) / CHAR_WIDTH);
  const characters = Array.from(text);
  const shown =
    characters.length > maxLength ? `${characters.slice(0, maxLength - 1).join("")}…` : text;
  const full = shown === text ? "" : `<title>${escapeMarkup(text)}</title>`;
  const leader = `<line class="leader" x1="${x + 10}" y1="${y}" x2="${CAPTIONS_LEFT - 6}" y2="${y}"/>`;
  return `${leader}<text class="${className}" x="${CAPTIONS_LEFT}" y="${y + 4}">${full}${escapeMarkup(shown)}</text>`;
}

/** The vertical position of a time, in rows from the top. */
function positionOf(time: number, rows: readonly Row[]): number {
  const after = rows.findIndex(({ at, lane }) => lane !== "" && at >= time);
  if (after < 0) return rows.length;
  const next = rows[after];
  const before = rows[after - 1];
  if (next === undefined || before === undefined || next.at === time) return after + 1;
  const fraction = (time - before.at) / Math.max(1, next.at - before.at);
  return after + Math.max(0, Math.min(1, fraction));
}
