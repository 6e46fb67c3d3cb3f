import type { Trace } from "../../../graders/model/index.ts";

const MAX_LABEL_LENGTH = 40;
const MAX_LINES = 60;

/** Formats a trace as a Mermaid sequence diagram, with one participant per node or client. */
export function traceMermaid({ lanes, rows }: Trace): string {
  const head = ["sequenceDiagram", ...lanes.map((lane) => `  participant ${lane}`)];
  const lines = rows.map(({ at, lane, from, kind, text }) => {
    if (lane === "") return `  Note over ${lanes.join(",")}: ${label(text)}`;
    const shown = label(`${at} ms ${text}`);
    if (from === undefined) return `  Note over ${lane}: ${shown}`;
    return `  ${from}${kind === "lost" ? "-x" : "->>"}${lane}: ${shown}`;
  });
  const maxRows = MAX_LINES - head.length;
  if (lines.length <= maxRows) return [...head, ...lines].join("\n");
  const omitted = lines.length - maxRows + 1;
  const folded = `  Note over ${lanes.join(",")}: ${omitted} earlier steps are left out`;
  return [...head, folded, ...lines.slice(omitted)].join("\n");
}

/** Truncates a label, and escapes the characters that Mermaid treats as syntax even there. */
function label(text: string): string {
  const characters = Array.from(text);
  const cut =
    characters.length > MAX_LABEL_LENGTH
      ? [...characters.slice(0, MAX_LABEL_LENGTH - 1), "…"]
      : characters;
  return cut.map((character) => ESCAPES[character] ?? character).join("");
}

const ESCAPES: Readonly<Record<string, string>> = {
  "#": "#35;",
  ";": "#59;",
  "<": "#lt;",
  ">": "#gt;",
  ":": "#58;",
  "\n": " ",
};
