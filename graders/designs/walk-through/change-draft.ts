import type { BoxColumn } from "../syntax/drawing/read-boxes.ts";
import { applyDiff, plainLines } from "./apply-diff.ts";
import { type BoxCells, boxesIn, type Draft, nameOfTable } from "./draft.ts";
import { type Complain, lineWith, type ScriptSection, type StepBlock } from "./script.ts";

const COLUMNS: ReadonlyMap<string, BoxColumn> = new Map([
  ["kind", "kind"],
  ["machines", "machines"],
  ["shards", "shards"],
  ["replicas", "copies"],
  ["copies", "copies"],
  ["key", "shard key"],
  ["regions", "regions"],
]);

/**
 * Applies one section's changes to a draft. Components that no section declares come from the reference answer, and so
 * do the starting rows.
 */
export function changeDraft(
  draft: Draft,
  section: ScriptSection<string>,
  ours: Draft,
  complain: Complain,
): Draft {
  const changed = {
    boxes: new Map(draft.boxes),
    diagrams: new Map(draft.diagrams),
    tables: new Map(draft.tables),
    answers: new Map(draft.answers),
    policy: draft.policy,
    setup: ours.setup,
  };
  for (const entry of section.entries) {
    const { value, line } = entry;
    if ("lines" in entry && entry.name === "steps") {
      changed.diagrams.set(value, plainLines(entry.lines));
    } else if ("lines" in entry && entry.name === "diff") {
      const steps = changed.diagrams.get(value);
      const result = steps ? applyDiff(steps, entry.lines) : `"${value}" has no steps yet.`;
      if (typeof result === "string") complain(lineOfMismatch(entry, steps), result);
      else changed.diagrams.set(value, result);
    } else if (entry.name === "drop") {
      if (!changed.diagrams.delete(value)) complain(line, `There is no job "${value}" to drop.`);
    } else if (entry.name === "box") {
      const [, name = value, settings = ""] = /^(.*?) *\[(.*)\]$/.exec(value) ?? [];
      const cells = readCells(settings, (message) => complain(line, message));
      const base = changed.boxes.get(name) ?? (cells.kind ? {} : ours.boxes.get(name));
      changed.boxes.set(name, { ...base, ...cells });
    } else if (entry.name === "table") {
      changed.tables.set(nameOfTable(value), value);
    } else if (entry.name === "answer") {
      const [question = "", letter = ""] = value.split("=");
      changed.answers.set(question.trim(), letter.trim());
    } else if (entry.name === "policy") {
      changed.policy = value;
    } else if (entry.name === "ours") {
      for (const name of value.split(/ *, */)) {
        const found = [
          copy(name, ours.boxes, changed.boxes),
          copy(name, ours.diagrams, changed.diagrams),
          copy(name, ours.tables, changed.tables),
        ];
        if (!found.includes(true))
          complain(line, `Our answer has no box, request, job or table "${name}".`);
      }
    }
  }
  for (const name of boxesIn(changed))
    if (!changed.boxes.has(name) && !copy(name, ours.boxes, changed.boxes))
      complain(
        lineWith(section, name) ?? section.line,
        `Declare the box "${name}", like this: box: ${name} [kind=cache]`,
      );
  return changed;
}

/** The first line of a diff that is not among the steps that it edits, or else the diff's own line. */
function lineOfMismatch({ line, lines }: StepBlock, steps: readonly string[] | undefined): number {
  const isMismatch = (text: string): boolean =>
    !text.startsWith("+") &&
    plainLines([text.replace(/^-/, "")]).some((step) => steps?.includes(step) === false);
  return line + 1 + lines.findIndex(isMismatch);
}

/** Parses a box's settings, such as `kind=sql, shards=1`. A value may contain commas, as a composite key does. */
function readCells(settings: string, complain: (message: string) => void): BoxCells {
  const cells = settings.split(/, *(?=\w+=)/).flatMap((setting) => {
    const [name = "", value = ""] = setting.split(/=(.*)/);
    const column = COLUMNS.get(name.trim());
    if (column !== undefined) return [[column, value.trim() === "auto" ? "" : value.trim()]];
    complain(`A box has no setting "${name}". It has: ${[...COLUMNS.keys()].join(", ")}.`);
    return [];
  });
  return Object.fromEntries(cells) as BoxCells;
}

function copy<T>(name: string, from: ReadonlyMap<string, T>, to: Map<string, T>): boolean {
  const part = from.get(name);
  if (part !== undefined) to.set(name, part);
  return part !== undefined;
}
