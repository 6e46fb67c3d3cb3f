import type { BoxColumn } from "../syntax/drawing/read-boxes.ts";
import { fenceBody } from "../syntax/board/edit-lines.ts";
import { readBoard } from "../syntax/board/read-board.ts";
import { setupLinesIn } from "../syntax/document/parse-worksheet.ts";
import { modelAnswer } from "../resolve/model-answer.ts";
import type { System } from "../problem/system.ts";
import { plainLines } from "./apply-diff.ts";

export type BoxCells = Readonly<Partial<Record<BoxColumn, string>>>;

/** The design at one point of a walk-through, with its parts keyed by name. */
export interface Draft {
  readonly boxes: ReadonlyMap<string, BoxCells>;
  /** The lines of each diagram, keyed by the request's ID or the job's name. */
  readonly diagrams: ReadonlyMap<string, readonly string[]>;
  readonly tables: ReadonlyMap<string, string>;
  /** The letter of the selected option, by question ID. */
  readonly answers: ReadonlyMap<string, string>;
  /** The text after `policy:` in the worksheet. */
  readonly policy?: string | undefined;
  /** The `let` and `start:` lines. */
  readonly setup?: readonly string[] | undefined;
}

/** The reference answer as a draft. */
export function ourDraft(system: System, answer: string): Draft {
  const { table, diagrams } = readBoard(answer);
  const tables = modelAnswer(system).dataModel.replace(/^- /gm, "").split("\n");
  return {
    boxes: new Map(table.flatMap(({ row }) => (row === undefined ? [] : [[row.box, row]]))),
    diagrams: new Map(
      diagrams.map(({ name, fences }) => [
        name,
        plainLines(fences.flatMap((fence) => fenceBody(answer, fence).split("\n"))),
      ]),
    ),
    tables: new Map(tables.map((it) => [nameOfTable(it), it])),
    answers: new Map(),
    setup: setupLinesIn(answer),
  };
}

/** The name in a table's definition: `links` for `links(code pk, url)`. */
export function nameOfTable(table: string): string {
  return table.replace(/\(.*/, "").trim();
}

/** The boxes that some step uses, in the order of their first use. */
export function boxesIn({ diagrams }: Draft): string[] {
  const steps = [...diagrams.values()].flat();
  const ends = steps.flatMap((it) => /^([^:]+?) ?(?:-{1,2}>>|-\)) ?([^:]+?) ?:/.exec(it)?.slice(1));
  return [...new Set(ends.filter((it) => it !== undefined))];
}
