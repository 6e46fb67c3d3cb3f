import { type Trace, withoutControls } from "../../../graders/model/index.ts";
import { padEnd, truncate, truncateStart } from "../text/fit.ts";
import { textWidth, type Style } from "../text/style.ts";
import { wrap } from "../text/wrap.ts";

const INDENT = "  ";
const LABEL_WIDTH = 11;

/** Formats a trace for the terminal, one event per line. */
export function traceText(
  trace: Trace,
  style: Style,
  width: number,
  { truncatesRows = false } = {},
): string {
  const { setting, setup, steps, faults, rows, hidden } = trace;
  const routeWidth = Math.max(0, ...rows.map((row) => textWidth(route(row))));
  const lines = [
    steps === undefined
      ? field("Cluster", setting, width)
      : field("Scenario", `${steps} (${setting})`, width),
    ...(setup === undefined ? [] : [field("Setup", setup, width)]),
    ...faults.map((fault, i) => field(i === 0 ? "Faults" : "", fault, width)),
    `${INDENT}Trace   ms`,
  ];
  for (const row of rows) {
    const time = row.lane === "" ? "" : String(row.at);
    const first = `${INDENT}${time.padStart(LABEL_WIDTH - 1)}  ${padEnd(route(row), routeWidth)}  `;
    const full = withoutControls(row.text);
    const maxWidth = Math.max(40, width - textWidth(first));
    const shown =
      truncatesRows && row.essential !== true && textWidth(full) > maxWidth
        ? `${truncate(full, maxWidth - 17)}…${truncateStart(full, 16)}`
        : full;
    const text = wrap(shown, width, first, " ".repeat(textWidth(first)));
    lines.push(paint(row, text, style));
  }
  if (hidden > 0) {
    const count = hidden === 1 ? "1 event is" : `${hidden} events are`;
    lines.push(style.dim(wrap(`(${count} left out)`, width, "  ")));
  }
  return lines.join("\n");
}

function route({ lane, from }: Trace["rows"][number]): string {
  return from === undefined ? lane : `${from} -> ${lane}`;
}

function field(name: string, value: string, width: number): string {
  return wrap(
    withoutControls(value),
    width,
    `${INDENT}${name.padEnd(LABEL_WIDTH)}`,
    " ".repeat(13),
  );
}

function paint({ kind, fault }: Trace["rows"][number], text: string, style: Style): string {
  if (fault === true || kind === "crash" || kind === "lost") return style.red(text);
  if (kind === "output") return style.bold(text);
  return kind === "timer" || kind === "note" ? style.dim(text) : text;
}
