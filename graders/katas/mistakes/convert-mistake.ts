import { dirname, relative } from "node:path";
import { suggest } from "../../model/suggest.ts";
import { withSlashes } from "../../files/canonical-path.ts";
import { readTextFile } from "../../files/read-text-file.ts";
import { KataError } from "../../model/kata-error.ts";
import type { Kata } from "../../model/kata.ts";
import { applyHunks, linesOf, makeHunks } from "./edit.ts";
import { parsePage, type Edit } from "./mistakes-page.ts";
import { basesOf, readMistakes, type Mistake } from "./read-mistakes.ts";

/** Converts between the two forms of a mistake: a whole module, and an edit of a correct answer. */

const TAGGED_HEADER = /^\/\*\*[\s*]*@(?:bug|killedBy|design)[^]*?\*\/\n/;

/** @throws KataError `unknown-mistake`. */
export function findMistake(kata: Kata, id: string): Mistake {
  const mistakes = readMistakes(kata);
  const found = mistakes.find((mistake) => mistake.id === id || mistake.name === id);
  if (found !== undefined) return found;
  const nearest = suggest(
    id,
    mistakes.map((mistake) => mistake.id),
  );
  const suggestion = nearest === undefined ? "" : ` Did you mean ${nearest}?`;
  throw new KataError("unknown-mistake", { slug: kata.slug, id, suggestion });
}

/**
 * A mistake as the source of a module that will be saved as `file`.
 * @throws KataError `unknown-mistake`, or `content-broken` when its edit does not fit.
 */
export function mistakeAsModule(kata: Kata, id: string, file: string): string {
  const { bug, killedBy, source } = findMistake(kata, id);
  if (typeof source !== "string") {
    throw new KataError("content-broken", { slug: kata.slug, why: `${id}: ${source.why}` });
  }
  return formatTags({ bug, killedBy }) + codeAt(kata, source, file);
}

/**
 * The entries of a MISTAKES.md as the modules of `wrong/`, by ID. `bases` holds the sources that
 * the entries edit, by name.
 * @throws Error when an edit does not fit.
 */
export function pageAsModules(
  page: string,
  bases: ReadonlyMap<string, string>,
  stubImport: string,
): Map<string, string> {
  const modules = parsePage(page).map(({ id, edit, ...tags }) => {
    const source = applyHunks(bases.get(edit?.base ?? "") ?? "", edit?.hunks ?? []);
    if (typeof source !== "string") throw new Error(`${id}: ${source.why}`);
    return [id, formatTags(tags) + codeBesideStub(source, stubImport)] as const;
  });
  return new Map(modules);
}

function formatTags({ bug, killedBy }: Pick<Mistake, "bug" | "killedBy">): string {
  const tags = ` * @bug ${bug}\n * @killedBy ${killedBy.join(", ")}`.replaceAll("*/", "* /");
  return `/**\n${tags}\n */\n`;
}

/** A module as an edit of the closest correct answer. If there are no hunks, the two are identical. */
export function shortestEdit(kata: Kata, source: string): Edit {
  const edits = [...basesOf(kata)].map(([base, file]) => {
    const text = linesOf(readTextFile(file)).join("\n");
    const [header = ""] = TAGGED_HEADER.exec(text) ?? [];
    return { base, hunks: makeHunks(text, header + codeAt(kata, source, file)) };
  });
  return edits.reduce((a, b) => (b.hunks.flat().length < a.hunks.flat().length ? b : a));
}

/** A module without its tags, with its stub import made relative to `file`. */
function codeAt({ paths }: Kata, source: string, file: string): string {
  const path = withSlashes(relative(dirname(file), paths.stub));
  return codeBesideStub(source, path.startsWith("../") ? path : `./${path}`);
}

/** A module without its tags, importing the stub from `path`. */
export function codeBesideStub(source: string, path = "./stub.ts"): string {
  const stub = JSON.stringify(path);
  return `${linesOf(source).join("\n")}\n`
    .replace(TAGGED_HEADER, "")
    .replaceAll(/(?<=from )(["']).*\/stub\.ts\1/g, () => stub);
}
