import { spawn } from "node:child_process";
import { findKatas, loadKataAt } from "../../catalog/catalog.ts";
import { codeHash, specHash } from "../../catalog/hash/spec-hash.ts";
import { BUILT, PACKAGE_ROOT } from "../../catalog/paths.ts";
import { writeManifest } from "../../catalog/write-manifest.ts";
import { COMMON_SEED } from "../../grade/grade-attempt.ts";
import { namedBudgets, readMistakes } from "../../mistakes/read-mistakes.ts";
import { withWrongs } from "../../mistakes/with-wrongs.ts";
import { KataError } from "../../model/kata-error.ts";
import type { Kata } from "../../model/kata.ts";
import type { EqualSpec } from "../../model/kata-manifest.ts";
import type { PlannedSubject } from "../../model/outcome.ts";
import { editsFit } from "../checks/edits-fit.ts";
import { allSubjects, correctSubjects, type KataWithWrongs } from "../evidence.ts";
import type { PastBuild } from "./build-commit.ts";

/** What `apply-judge.ts` is asked. */
export interface JudgeRequest {
  /** The collection whose spec is applied. */
  readonly root: string;
  readonly slug: string;
  readonly seed: number;
  /** By all properties. */
  readonly subjects: readonly PlannedSubject[];
  /** By some budgets, or by all. */
  readonly budgets: readonly { name: string; file: string; only?: readonly string[] }[];
}

/** What it answers, by subject and property or budget. */
export interface Verdicts {
  /** By the kata of that build. */
  readonly specHash: string;
  readonly points: Record<string, string>;
  readonly properties: Record<string, string>;
  readonly budgets: Record<string, string>;
}

/** Two specs of one kata, on the same subjects. */
export interface JudgeComparison {
  readonly kata: string;
  readonly commit: string;
  /** What is kept in kata.json, as nothing differs; undefined when something does. */
  readonly equal: EqualSpec | undefined;
  /** Subject, property or budget, and the two verdicts. */
  readonly differences: readonly string[];
}

/**
 * Judges every right and wrong answer of a kata with the spec of an earlier commit and with today's, and
 * keeps in kata.json that the scores of both count the same if no verdict differs. Where both load the
 * same code there is nothing to run.
 */
export async function compareJudges(kata: Kata, past: PastBuild): Promise<JudgeComparison> {
  const [misfit] = editsFit.find(kata, kata.root);
  if (misfit !== undefined) {
    throw new KataError("content-broken", { slug: kata.slug, why: misfit.message });
  }
  return await withWrongs(kata, readMistakes(kata), (wrongs) => compare({ ...kata, wrongs }, past));
}

async function compare(kata: KataWithWrongs, past: PastBuild): Promise<JudgeComparison> {
  const { slug } = kata;
  const place = findKatas(past.root).find((each) => each.slug === slug);
  if (place === undefined) {
    const why = `it has no kata ${slug}`;
    const facts = { option: "--same-as", value: past.commit, why, command: "verify" };
    throw new KataError("bad-option", facts);
  }
  const before = loadKataAt(past.root, place);
  const loadsOther = (file: "spec" | "bench"): boolean =>
    codeHash(before.paths[file], past.root) !== codeHash(kata.paths[file]);
  const request = {
    slug,
    seed: COMMON_SEED,
    subjects: loadsOther("spec")
      ? allSubjects(kata).map(({ name, file }) => ({ name, file, briefly: true }))
      : [],
    budgets: loadsOther("bench") ? budgetsToMeasure(kata) : [],
  };
  const [then, now] = await Promise.all([
    judge(past.root, { ...request, root: past.root }),
    judge(PACKAGE_ROOT, { ...request, root: kata.root }),
  ]);
  const differences = [
    ...differencesOf(then.points, now.points),
    ...differencesOf(then.properties, now.properties),
    ...differencesOf(then.budgets, now.budgets),
  ];
  const base = { kata: slug, commit: past.commit, differences };
  if (differences.length > 0) return { ...base, equal: undefined };
  const equal: EqualSpec = {
    specHash: then.specHash,
    as: specHash(kata),
    commit: past.commit,
    reference: codeHash(before.reference.file),
    subjects: request.subjects.length,
    verdicts: Object.keys(now.properties).length,
    budgets: Object.keys(now.budgets).length,
  };
  if (equal.specHash !== equal.as) {
    writeManifest(kata.paths.manifest, ({ sameAs = [] }) => {
      return { sameAs: [...sameAs.filter(({ specHash }) => specHash !== equal.specHash), equal] };
    });
  }
  return { ...base, equal };
}

/** All of the right answers, and for a wrong one those that are said to catch it. */
function budgetsToMeasure(kata: KataWithWrongs): JudgeRequest["budgets"] {
  const wrongs = kata.wrongs.map((wrong) => ({ ...wrong, only: namedBudgets(wrong) }));
  return [...correctSubjects(kata), ...wrongs.filter(({ only }) => only.length > 0)];
}

/** A budget that could not be measured says nothing. */
function differencesOf(
  then: Readonly<Record<string, string>>,
  now: Readonly<Record<string, string>>,
): string[] {
  return [...new Set([...Object.keys(then), ...Object.keys(now)])].flatMap((what) => {
    const [before = "not judged", after = "not judged"] = [then[what], now[what]];
    const isOpen = [before, after].some((verdict) => verdict === "inconclusive");
    return before === after || isOpen ? [] : [`${what}: ${before} then, ${after} now`];
  });
}

function judge(root: string, request: JudgeRequest): Promise<Verdicts> {
  return new Promise((settle, reject) => {
    const child = spawn(process.execPath, [BUILT.judgeWorker, root]);
    let output = "";
    let problem = "";
    child.stdout.setEncoding("utf8").on("data", (text: string) => (output += text));
    child.stderr.setEncoding("utf8").on("data", (text: string) => (problem += text));
    child.on("error", reject);
    child.on("close", (code) => {
      if (code === 0) settle(JSON.parse(output) as Verdicts);
      else {
        const why = `the judge in ${root} ended with code ${code}: ${problem.trim()}`;
        reject(new KataError("grader-broken", { slug: request.slug, why }));
      }
    });
    child.stdin.end(JSON.stringify(request));
  });
}
