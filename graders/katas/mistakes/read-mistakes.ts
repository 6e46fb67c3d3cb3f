import { existsSync } from "node:fs";
import { basename } from "node:path";
import { readTextFile } from "../../files/read-text-file.ts";
import { modulesIn } from "../catalog/paths.ts";
import { pythonPaths } from "../catalog/python-paths.ts";
import type { Kata } from "../../model/kata.ts";
import { isSlug } from "../../model/slug.ts";
import { applyHunks, type EditFailure } from "./edit.ts";
import { parsePage, type Entry } from "./mistakes-page.ts";
import { readTags } from "./subject-tags.ts";

/** The prefix that marks a budget ID in a mistake's `killedBy`. */
export const BUDGET = "budget:";

/** A known bug: an entry of MISTAKES.md, or a whole module under `wrong/`, which has no edit. */
export interface Mistake extends Entry {
  /** `wrong/<id>` for both forms. Reports and stored hunts use this name. */
  readonly name: string;
  /** Where it is defined. */
  readonly place: { readonly file: string; readonly line: number };
  /** The module that has the bug. */
  readonly source: string | EditFailure;
}

/** All of a kata's mistakes, sorted by ID. */
export function readMistakes(kata: Kata): Mistake[] {
  const { mistakes, wrongDir } = kata.paths;
  return readPage(kata, mistakes, basesOf(kata), modulesIn(wrongDir).map(readModule));
}

/** The entries of MISTAKES.python.md, sorted by ID. */
export function readPythonMistakes(kata: Kata): Mistake[] {
  const { mistakes, reference } = pythonPaths(kata.paths);
  return readPage(kata, mistakes, new Map([[basename(reference), reference]]));
}

function readPage(
  kata: Kata,
  page: string,
  bases: ReadonlyMap<string, string>,
  modules: readonly Mistake[] = [],
): Mistake[] {
  const mistakes = [...modules];
  for (const entry of existsSync(page) ? parsePage(readTextFile(page)) : []) {
    const mistake = mistakeOf(kata, entry, { file: page, line: entry.line }, bases);
    const isTaken = mistakes.some(({ id }) => id === entry.id);
    mistakes.push(isTaken ? { ...mistake, source: { why: "its id is used twice" } } : mistake);
  }
  return mistakes.sort((a, b) => a.id.localeCompare(b.id, "en"));
}

export function mistakeOf(
  kata: Kata,
  entry: Entry,
  place: Mistake["place"],
  bases: ReadonlyMap<string, string> = basesOf(kata),
): Mistake {
  return { ...entry, name: `wrong/${entry.id}`, place, source: sourceOf(bases, entry) };
}

/**
 * The files that an edit may use as its base, by name: the correct answers, and the modules under `wrong/` that are
 * correct but over budget. Those are often the shortest to read.
 */
export function basesOf({ reference, alternatives, paths }: Kata): Map<string, string> {
  const costly = modulesIn(paths.wrongDir)
    .map(readModule)
    .filter((mistake) => namedProperties(mistake).length === 0)
    .map(({ name, place }) => ({ name, file: place.file }));
  const others = [...alternatives, ...costly].map(
    ({ name, file }) => [`${name}.ts`, file] as const,
  );
  return new Map([["solution.ts", reference.file], ...others]);
}

/**
 * Whether a base is already over a budget, so that exceeding one says nothing about an edit of it.
 */
export function isCostly(base: string | undefined): boolean {
  return base?.startsWith("wrong/") === true;
}

export function namedProperties({ killedBy }: Entry): string[] {
  return killedBy.filter((id) => !id.startsWith(BUDGET));
}

export function namedBudgets({ killedBy }: Entry): string[] {
  return killedBy.filter((id) => id.startsWith(BUDGET)).map((id) => id.slice(BUDGET.length));
}

/**
 * Applies an entry's edit to its base. A pack's page is untrusted, so neither an ID nor a base may name an arbitrary
 * file.
 */
function sourceOf(bases: ReadonlyMap<string, string>, { id, edit }: Entry): string | EditFailure {
  if (!isSlug(id)) return { why: "its id is not kebab-case" };
  if (edit === undefined) return { why: "it needs exactly one ```diff block" };
  const file = bases.get(edit.base);
  if (file === undefined || !existsSync(file)) {
    return { why: `its base "${edit.base}" is not one of ${[...bases.keys()].join(", ")}` };
  }
  const source = applyHunks(readTextFile(file), edit.hunks);
  return typeof source === "string" ? source : { why: `in ${edit.base}, ${source.why}` };
}

function readModule(file: string): Mistake {
  const source = readTextFile(file);
  const { bug = "", killedBy } = readTags(source);
  const id = basename(file, ".ts");
  const line = Math.max(1, source.split("\n").findIndex((text) => text.includes("@killedBy")) + 1);
  return { id, name: `wrong/${id}`, bug, killedBy, edit: undefined, place: { file, line }, source };
}
