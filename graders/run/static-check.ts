import { existsSync, readFileSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";
import { isOversized } from "../catalog/attempt-size.ts";
import { canonicalPath, isSamePath } from "../catalog/canonical-path.ts";
import type { ForbiddenUse } from "../model/forbidden-use.ts";
import { formatLimit, MAX_BYTES, MAX_COUNT } from "../model/input-limits.ts";
import { readImports, typeOnlyFiles, type Reach } from "./static/imports.ts";
import type { Found } from "./static/names.ts";
import { applyRules } from "./static/rules.ts";
import { Module } from "./static/scopes.ts";
import { parseModule, type Program } from "./static/syntax.ts";

/** After so many in one file, the rest say nothing new. */
const MOST_DENIALS = 50;

/** Modules that an attempt may import, and a solution. */
const FOR_ATTEMPTS = ["kata/kit"];
/** Modules that a spec or a bench may import. */
export const FOR_SPECS: readonly string[] = [
  "kata/kit",
  "kata/harness",
  "kata/harness/async",
  "kata/harness/check",
  "fast-check",
];
/** Modules that the example tests of a pack may import. */
export const FOR_EXAMPLES: readonly string[] = [...FOR_SPECS, "vitest"];

/**
 * Decides, before anything of it runs, whether an attempt uses anything it must not: its own file
 * and every own file that it imports. Reads only; a file that does not parse is left to the type
 * check. What cannot be seen by reading is left to the checks at run time.
 */
export async function staticCheck(
  entry: string,
  modules: Reach["modules"] = FOR_ATTEMPTS,
): Promise<ForbiddenUse[]> {
  if (!existsSync(entry)) return [];
  const first = canonicalPath(entry);
  const folder = dirname(first);
  // Named as the candidate named it, unless the entry is a link to somewhere else.
  const shown = isSamePath(dirname(entry), folder) ? resolve(dirname(entry)) : folder;
  const denials: ForbiddenUse[] = [];
  const files = new Set([first]);
  const typeFiles = new Set<string>();
  // Files that only the compiler reads come last, and are held to the limits alone.
  for (const queue of [files, typeFiles]) {
    for (const file of queue) {
      if (queue === typeFiles && files.has(file)) continue;
      const name = join(shown, relative(folder, file));
      if (queue.size > MAX_COUNT.attemptFiles)
        return [...denials, { file: name, ...START, ...TOO_MANY }];
      const checked = await checkFile(file, { folder, modules });
      for (const own of checked.files) queue.add(own);
      if (checked.program)
        for (const own of typeOnlyFiles(checked.program, file)) typeFiles.add(own);
      const found = queue === files ? checked.denials : checked.denials.filter(isOverLimit);
      denials.push(...found.map((use) => ({ file: name, ...use })));
    }
  }
  return denials;
}

/** Whether a refusal is for too much code or too much nesting: no other tool may read such an attempt. */
export function isOverLimit({ what }: Pick<ForbiddenUse, "what">): boolean {
  return [TOO_LARGE, TOO_DEEP, TOO_MANY].some((limit) => limit.what === what);
}

const START = { line: 1, column: 1 };

type Place = Omit<ForbiddenUse, "file">;
type Checked = { denials: Place[]; files: readonly string[]; program?: Program };

async function checkFile(file: string, reach: Reach): Promise<Checked> {
  if (isOversized(file)) return { denials: [{ ...START, ...TOO_LARGE }], files: [] };
  const text = readFileSync(file, "utf8");
  if (LIKE_UTF_16.test(text)) return { denials: [{ ...START, ...UTF_16 }], files: [] };
  const program = await parseModule(text);
  if (program === "broken") return { denials: [], files: [] };
  if (program === "too-deep") return { denials: [{ ...START, ...TOO_DEEP }], files: [] };
  const module = new Module(program);
  const imports = readImports(program, file, reach);
  const deep = module.tooDeep ? [{ at: module.tooDeep, ...TOO_DEEP }] : [];
  const found = [...deep, ...imports.denied, ...applyRules(module, text)];
  return { denials: inOrder(found, text), files: imports.files, program };
}

/** One use for each place, first to last. */
function inOrder(found: readonly Found[], text: string): Place[] {
  const ends = [...text.matchAll(/\r\n|[\n\r\u2028\u2029]/g)].map(
    (end) => end.index + end[0].length,
  );
  const places = new Map(found.toReversed().map((it) => [it.at.start, it]));
  return [...places.values()]
    .toSorted((a, b) => a.at.start - b.at.start)
    .slice(0, MOST_DENIALS)
    .map(({ at, what, why, instead }) => {
      const line = ends.filter((end) => end <= at.start).length;
      return { line: line + 1, column: at.start - (ends[line - 1] ?? 0) + 1, what, why, instead };
    });
}

/** How it starts when read as UTF-8: with a byte order mark that is none, or with every other byte 0. */
const LIKE_UTF_16 = /^\uFFFD\uFFFD|^[^]?\0[^]\0/;
const UTF_16 = {
  what: "UTF-16",
  why: "attempts are read as UTF-8",
  instead: "save the file as UTF-8",
};
const TOO_DEEP = {
  what: "deep nesting",
  why: "it is nested more deeply than the tools can read",
  instead: "split it into smaller functions or statements",
};
const TOO_LARGE = {
  what: "a file this large",
  why: `it is larger than ${formatLimit(MAX_BYTES.attempt)}`,
  instead: "compute what you need instead of writing it out",
};
const TOO_MANY = {
  what: "this many files",
  why: `an attempt has at most ${MAX_COUNT.attemptFiles}`,
  instead: "put more into each file",
};
