import { createHash } from "node:crypto";
import { existsSync, readFileSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import { parseSync } from "rolldown/utils";
import type { Kata } from "../../model/kata.ts";
import type { SpecVersion } from "../../model/spec-version.ts";
import { isOversized } from "../attempt-size.ts";
import { isSamePath } from "../canonical-path.ts";
import { bytesToHash, HASHED_LINE_ENDS, type LineEnds } from "../line-ends.ts";
import { readCoachProof } from "../packs/coach-proof.ts";
import { PACKAGE_ROOT, kataModules, specFiles } from "../paths.ts";
import { loadedCode } from "./loaded-code.ts";
import { releasedHash } from "./released-hash.ts";
import { statementText } from "./statement-text.ts";

/**
 * What judges the katas of other collections, besides their own files. It is raised when
 * `kata verify --same-as` finds that the harness gives one of our own katas another result.
 */
const JUDGE = 1;

const DIGITS = 12;
const PARSING = { preserveParens: false } as const;
const { version } = createRequire(import.meta.url)("fast-check/package.json") as {
  readonly version: string;
};

/**
 * A short hash of all that decides a verdict: scores can be compared when theirs are equal. For our own
 * katas that is the code that spec and bench load, for others their files and the number of the judge.
 */
export function specHash(kata: Kata): string {
  return isOurs(kata) ? loadedHash(kata) : filesHash(kata);
}

/** Every spec of a kata whose scores count like those of today's, oldest first; today's is the last. */
export function equalSpecs(kata: Kata): SpecVersion[] {
  const today = { specHash: specHash(kata), reference: referenceHash(kata) };
  if (!isOurs(kata)) return [...earlierSpecs(kata, today), today];
  const equal: SpecVersion[] = [today];
  for (const { as, specHash: earlier, reference } of kata.manifest.sameAs?.toReversed() ?? []) {
    if (equal.some((version) => version.specHash === as)) {
      equal.unshift({ specHash: earlier, reference });
    }
  }
  return equal;
}

/** What earlier versions called the files that a kata of another collection has now. */
function earlierSpecs(kata: Kata, today: SpecVersion): SpecVersion[] {
  const hashes = new Set(
    [releasedHash, filesHash].flatMap((hash) => HASHED_LINE_ENDS.map((ends) => hash(kata, ends))),
  );
  hashes.delete(today.specHash);
  return [...hashes].map((earlier) => ({ specHash: earlier, reference: undefined }));
}

function loadedHash({ paths }: Kata): string {
  const code = loadedCode([paths.spec, paths.bench], kataModules());
  const { program } = parseSync("stub.ts", readFileSync(paths.stub, "utf8"), PARSING);
  const interfaces = program.body.map((statement) => statementText(statement).text);
  return hashOf([...code, ...interfaces, version]);
}

/** A short hash of the code that a module loads, wherever it lies and however it is laid out. */
export function codeHash(file: string, packageRoot: string = PACKAGE_ROOT): string {
  return hashOf(loadedCode([file], kataModules(packageRoot)));
}

/** A short hash of what budgets are measured against. */
export function referenceHash({ reference, pack }: Kata): string {
  if (pack?.isForStudents === true) return hashOf([readCoachProof(pack).fingerprint]);
  return codeHash(reference.file);
}

/** A short hash of one file. */
export function fileHash(file: string, lineEnds?: LineEnds): string {
  if (isOversized(file)) return hashOf([`${statSync(file).size} bytes, not read`]);
  return createHash("sha256").update(bytesToHash(file, lineEnds)).digest("hex").slice(0, DIGITS);
}

/** Whether a stored hash is of this file, whichever line ends it had then. */
export function hasFileHash(file: string, hash: string): boolean {
  return HASHED_LINE_ENDS.some((lineEnds) => fileHash(file, lineEnds) === hash);
}

function isOurs({ root }: Kata): boolean {
  return isSamePath(root, PACKAGE_ROOT);
}

function filesHash({ paths }: Kata, lineEnds?: LineEnds): string {
  const files = [...specFiles(paths), paths.stub].filter((file) => existsSync(file));
  return hashOf([...files.map((file) => bytesToHash(file, lineEnds)), `judge ${JUDGE}`, version]);
}

function hashOf(parts: readonly (string | Buffer)[]): string {
  const hash = createHash("sha256");
  for (const part of parts) hash.update(part).update("\0");
  return hash.digest("hex").slice(0, DIGITS);
}
