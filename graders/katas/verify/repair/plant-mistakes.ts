import { createHash } from "node:crypto";
import { readTextFile } from "../../../files/read-text-file.ts";
import { codeBesideStub } from "../../mistakes/convert-mistake.ts";
import { applyHunks, linesOf } from "../../mistakes/edit.ts";
import { type Mistake, basesOf, readMistakes } from "../../mistakes/read-mistakes.ts";
import { withWrongAnswers } from "../../mistakes/with-wrong-answers.ts";
import type { Kata } from "../../../model/kata.ts";
import { COMMON_SEED } from "../../grading/grade/spec-plan.ts";
import type { SubjectRun } from "../../grading/run/run-spec.ts";
import { typecheck } from "../../grading/run/typecheck.ts";
import { mainRuleMistakes } from "../main-rule-mistakes.ts";
import { runSubjects } from "../run-subjects.ts";

/** A correct answer with mistakes in it. Each text imports `./stub.ts`. */
export interface Planted {
  readonly source: string;
  readonly mistakes: readonly {
    readonly id: string;
    readonly bug: string;
    /** The properties that fail with this mistake alone. */
    readonly breaks: readonly string[];
    /** The source with this mistake fixed and all the other mistakes still in it. */
    readonly fixed: string;
  }[];
}

interface Base {
  readonly text: string;
  readonly mistakes: readonly Mistake[];
}

const TRIES_PER_BASE = 6;
/**
 * Maximum changed lines in a planted mistake. A longer edit is a rewrite, not a bug that a candidate can find and
 * fix.
 */
const MAX_CHANGED_LINES = 14;

/**
 * Plants mistakes that share a base, do not overlap, compile together and each cause a failure. Seed
 * 1 uses the largest base that has enough mistakes, seed 2 the next. Undefined if no such set is
 * found.
 */
export async function plantMistakes(
  kata: Kata,
  count: number,
  seed: number,
  signal: AbortSignal,
): Promise<Planted | undefined> {
  const bases = basesWith(kata, await mainRuleMistakes(kata, readMistakes(kata), signal), count);
  const first = (seed + bases.length - 1) % Math.max(1, bases.length);
  for (const base of [...bases.slice(first), ...bases.slice(0, first)]) {
    for (let attempt = 0; attempt < TRIES_PER_BASE && !signal.aborted; attempt += 1) {
      const drawn = draw(base, count, `${seed}/${attempt}`);
      const planted =
        drawn.length === count ? await tryTogether(kata, base, drawn, signal) : undefined;
      if (planted !== undefined) return planted;
    }
  }
  return undefined;
}

function basesWith(kata: Kata, known: readonly Mistake[], count: number): Base[] {
  const usable = known.filter((mistake) => {
    const changed = mistake.edit?.hunks.flat().filter((line) => !line.startsWith(" ")) ?? [];
    return changed.length <= MAX_CHANGED_LINES;
  });
  return [...basesOf(kata)]
    .map(([name, file]) => ({
      text: readTextFile(file),
      mistakes: usable.filter(({ edit }) => edit?.base === name),
    }))
    .filter(({ mistakes }) => mistakes.length >= count)
    .toSorted((a, b) => linesOf(b.text).length - linesOf(a.text).length);
}

/** Draws non-overlapping mistakes in seeded order, preferring ones that different properties catch. */
function draw(base: Base, count: number, seed: string): Mistake[] {
  const rank = ({ id }: Mistake): string =>
    createHash("sha256").update(`${seed}/${id}`).digest("hex");
  const shuffled = base.mistakes.toSorted((a, b) => rank(a).localeCompare(rank(b)));
  const isVaried = ({ killedBy }: Mistake, at: number): boolean =>
    shuffled.findIndex((it) => it.killedBy[0] === killedBy[0]) === at;
  const drawn: Mistake[] = [];
  for (const mistake of new Set([...shuffled.filter(isVaried), ...shuffled])) {
    if (drawn.length < count && sourceWith(base, [...drawn, mistake]) !== undefined)
      drawn.push(mistake);
  }
  return drawn;
}

function sourceWith({ text }: Base, mistakes: readonly Mistake[]): string | undefined {
  const source = applyHunks(
    text,
    mistakes.flatMap(({ edit }) => edit?.hunks ?? []),
  );
  return typeof source === "string" ? source : undefined;
}

/**
 * Tests the mistakes all together, each alone, and with each one removed. A failure must remain whichever is fixed
 * first.
 */
async function tryTogether(
  kata: Kata,
  base: Base,
  drawn: readonly Mistake[],
  signal: AbortSignal,
): Promise<Planted | undefined> {
  const others = (mistake: Mistake): Mistake[] => drawn.filter((it) => it !== mistake);
  const sets = [drawn, ...drawn.map((it) => [it]), ...(drawn.length > 2 ? drawn.map(others) : [])];
  const modules = sets.map((set, at) => ({
    ...(drawn[0] as Mistake),
    id: `set-${at}`,
    name: `set-${at}`,
    source: sourceWith(base, set) ?? "",
  }));
  const failures = await withWrongAnswers(kata, modules, async (subjects) => {
    const { problems, missing } = await typecheck(subjects[0]?.file ?? "", kata.paths.stub, signal);
    if (problems.length + missing.length > 0) return [[]];
    const planned = subjects.map(({ name, file }) => ({ name, file, briefly: true }));
    const runs = await runSubjects(kata, planned, COMMON_SEED, { signal });
    return subjects.map(({ name }) => failedProperties(runs.subjects.get(name)));
  });
  const [together = [], ...alone] = failures;
  const mistakes = drawn.map((mistake, at) => ({
    id: mistake.id,
    bug: mistake.bug,
    breaks: alone[at] ?? [],
    fixed: codeBesideStub(sourceWith(base, others(mistake)) ?? ""),
  }));
  const isDetectable =
    failures.every((it) => it.length > 0) &&
    mistakes.every(({ breaks }) => breaks.some((id) => together.includes(id)));
  return isDetectable
    ? { source: codeBesideStub(sourceWith(base, drawn) ?? ""), mistakes }
    : undefined;
}

/** The properties that failed. Empty for a run that hung or crashed: a candidate would learn nothing from it. */
function failedProperties(run: SubjectRun | undefined): string[] {
  if (run?.end.kind !== "complete") return [];
  return run.records
    .filter(({ outcome }) => outcome === "violated" || outcome === "errored")
    .map(({ id }) => id);
}
