import type { System } from "../../../../graders/designs/definition/system.ts";
import { plainWords } from "../../../../graders/designs/read/guess-kind.ts";

const LINE = /^line (\d+):? | \(line (\d+)\)/;

/** The line of the sheet that a text of the report is about, or 0. */
export function lineIn(text: string): number {
  const [, first, last] = LINE.exec(text) ?? [];
  return Number(first ?? last ?? 0);
}

/** The page shows no line numbers, but goes to the line. */
export function withoutLines(text: string): string {
  return text
    .replace(/^line \d+:? | \(line \d+\)| in line \d+/g, "")
    .replace(/\bline \d+/g, "another line");
}

/** A text of the terminal's report, with labels for its IDs and without its flags. */
export function reportText(
  { estimates, assumptions, operations, entities }: System,
  text: string,
): string {
  const labelOf = (id: string): string => (estimates[id] ?? assumptions[id])?.label ?? id;
  // An ID can be an ordinary word, so its place has to tell. What the user wrote is in quotes.
  const labeled = text.replace(
    /"[^"]*"|(?<=^line \d+ |the factor )\w+|\w+(?= \(line)|(?<![.\w])[a-z]+[A-Z]\w*/g,
    labelOf,
  );
  const tables = entities.filter(({ required }) => required).map(({ id }) => plainWords(id));
  return withoutLines(labeled)
    .replace(
      /^no table was read; write each/,
      `No tables yet. You need ${tables.join(", ")}. Under Sheet, write each`,
    )
    .replace(
      /^no operation was read; write each/,
      "No API yet. Under Sheet, write each call that a client can make",
    )
    .replace(
      " that its requests need (--reveal says which)",
      ": think of what the requests show, look up and sort by",
    )
    .replace(/^api\.(\w+)/, (_, id: string) => operations.find((it) => it.id === id)?.label ?? id)
    .replace(/^dataModel(?:\.(\w+))?/, (_, id: string = "data model") => plainWords(id))
    .replace(/(?<=no operation found) for ".*"/, "")
    .replace(/, (\d+) %$/, " ($1% of its points)")
    .replace(/^blank:/, "Still to estimate:")
    .replace("--reveal", "Reveal, under Result,");
}
