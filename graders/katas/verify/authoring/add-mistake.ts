import { docsPage } from "../../../files/docs-page.ts";
import { shortestEdit } from "../../mistakes/convert-mistake.ts";
import { saveEntries, type Entry } from "../../mistakes/mistakes-page.ts";
import { readMistakes } from "../../mistakes/read-mistakes.ts";
import { KataError } from "../../../model/kata-error.ts";
import type { Kata } from "../../../model/kata.ts";
import { isReliable } from "../matrix.ts";
import { tryEntries } from "./try-entries.ts";

export interface NewMistake extends Pick<Entry, "id" | "bug"> {
  /** A complete module with the bug. */
  readonly source: string;
  /** Whether to overwrite an entry with the same ID. */
  readonly replace: boolean;
}

/**
 * Adds a broken module to MISTAKES.md as an edit, with everything that catches it reliably.
 * @throws KataError `mistake-refused`; in that case nothing is written.
 */
export async function addMistake(
  kata: Kata,
  { id, bug, source, replace }: NewMistake,
  signal: AbortSignal,
): Promise<void> {
  const refuse = (why: string, next: string): KataError =>
    new KataError("mistake-refused", { id, why, next });
  if (kata.pack?.format === 1) {
    const next = `Put the file into wrong/, or upgrade the pack to format 2: see ${docsPage("upgrading.md")}`;
    throw refuse("a pack of format 1 has no MISTAKES.md", next);
  }
  const taken = readMistakes(kata).find((mistake) => mistake.id === id);
  if (taken !== undefined && taken.place.file !== kata.paths.mistakes) {
    throw refuse(
      `wrong/${id}.ts has that id`,
      "Move that file out of wrong/, or choose another --id.",
    );
  }
  if (taken !== undefined && !replace) {
    throw refuse("there is a mistake with that id", "Choose another --id, or use --replace.");
  }
  const edit = shortestEdit(kata, source);
  if (edit.hunks.length === 0) throw refuse(`it is the same as ${edit.base}`, "Break it first.");

  const entry = { id, bug, edit, killedBy: [] };
  const tried = (await tryEntries(kata, [entry], signal)).get(id)!;
  if ("why" in tried) throw refuse(tried.why, "Fix that and try again.");
  const killedBy = tried.kills.filter(isReliable).map(({ killer }) => killer);
  if (killedBy.length === 0) {
    const [unreliable] = tried.kills;
    const why =
      unreliable?.seeds === undefined
        ? "no property and no budget catches it"
        : `${unreliable.killer} catches it at only ${unreliable.seeds.broken} of ${unreliable.seeds.of} seeds`;
    throw refuse(why, "If it breaks a rule, that is a hole in the spec: close it and try again.");
  }
  saveEntries(kata.paths.mistakes, [{ ...entry, killedBy }]);
}
