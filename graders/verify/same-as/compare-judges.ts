import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { findKatas, loadKataAt } from "../../content/catalog/catalog.ts";
import { specFiles } from "../../content/catalog/families.ts";
import { codeHash, specHash } from "../../content/catalog/hash/spec-hash.ts";
import { BUILT, PACKAGE_ROOT } from "../../content/catalog/paths.ts";
import { writeManifest } from "../../content/catalog/write-manifest.ts";
import {
  namedBudgets,
  namedProperties,
  readMistakes,
} from "../../content/mistakes/read-mistakes.ts";
import { withWrongAnswers } from "../../content/mistakes/with-wrong-answers.ts";
import { KataError } from "../../content/model/kata-error.ts";
import type { EqualSpec } from "../../content/model/kata-manifest.ts";
import type { Kata } from "../../content/model/kata.ts";
import type { PlannedSubject } from "../../content/model/outcome.ts";
import { COMMON_SEED } from "../../grading/grade/grade-attempt.ts";
import { editsFit } from "../checks/edits-fit.ts";
import { allSubjects, correctSubjects, type KataWithWrongs } from "../evidence.ts";
import type { PastBuild } from "./build-commit.ts";
import { liveRecords } from "./live-records.ts";

/** The input of `apply-judge.ts`. */
export interface JudgeRequest {
  /** The collection whose spec is applied. */
  readonly root: string;
  readonly slug: string;
  readonly seed: number;
  /** Judged by the properties in `only`, or by all. */
  readonly subjects: readonly PlannedSubject[];
  /** Judged by the budgets in `only`, or by all. */
  readonly budgets: readonly { name: string; file: string; only?: readonly string[] }[];
}

/** The output of `apply-judge.ts`, keyed by subject and property or budget. */
export interface Verdicts {
  /** As computed by that build. */
  readonly specHash: string;
  readonly points: Record<string, string>;
  readonly properties: Record<string, string>;
  readonly budgets: Record<string, string>;
}

/** Two specs of one kata, on the same subjects. */
export interface JudgeComparison {
  readonly kata: string;
  readonly commit: string;
  /** The record for kata.json; undefined if anything differs. */
  readonly equal: EqualSpec | undefined;
  /** Subject, property or budget, and the two verdicts. */
  readonly differences: readonly string[];
}

/**
 * Judges every right and wrong answer with both an earlier commit's spec and the current one. If no
 * verdict differs, records in kata.json that their scores are comparable. Nothing is run if both
 * load the same code.
 */
export async function compareJudges(kata: Kata, past: PastBuild): Promise<JudgeComparison> {
  const [badEdit] = editsFit.find(kata, kata.root);
  if (badEdit !== undefined) {
    throw new KataError("content-broken", { slug: kata.slug, why: badEdit.message });
  }
  return await withWrongAnswers(kata, readMistakes(kata), (wrongs) =>
    compare({ ...kata, wrongs }, past),
  );
}

async function compare(kata: KataWithWrongs, past: PastBuild): Promise<JudgeComparison> {
  const { slug } = kata;
  const place = findKatas(past.root).find((each) => each.slug === slug);
  if (place === undefined) {
    const why = `it has no kata ${slug}`;
    const facts = { option: "--same-as", value: past.commit, why, command: "author verify" };
    throw new KataError("bad-option", facts);
  }
  const before = loadKataAt(past.root, place);
  const codeDiffers = (file: "spec" | "bench"): boolean =>
    codeHash(before.paths[file], past.root) !== codeHash(kata.paths[file]);
  const request = {
    slug,
    seed: COMMON_SEED,
    subjects: codeDiffers("spec") ? subjectsToJudge(kata, before) : [],
    budgets: codeDiffers("bench") ? budgetsToMeasure(kata) : [],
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
      // A proof of the changed spec may have pruned the records that this one links up again.
      const pruned = (before.manifest.sameAs ?? []).filter((old) =>
        sameAs.every(({ specHash }) => specHash !== old.specHash),
      );
      const others = [...pruned, ...sameAs].filter(({ specHash }) => specHash !== equal.specHash);
      return { sameAs: liveRecords([...others, equal], equal.as) };
    });
  }
  return { ...base, equal };
}

/**
 * If the kata's own files are the same, only the harness has changed, and every kata tests that again. A
 * wrong answer then runs only the properties that it names: the others are where the time goes.
 */
function subjectsToJudge(kata: KataWithWrongs, before: Kata): PlannedSubject[] {
  const textOf = ({ paths }: Kata): string =>
    specFiles(paths)
      .map((file) => readFileSync(file, "utf8"))
      .join("\0");
  const isSameSpec = textOf(kata) === textOf(before);
  return allSubjects(kata)
    .map(({ name, file }): PlannedSubject => {
      const wrong = isSameSpec ? kata.wrongs.find((it) => it.name === name) : undefined;
      return { name, file, briefly: true, ...(wrong && { only: namedProperties(wrong) }) };
    })
    .filter(({ only }) => only?.length !== 0);
}

/** Every budget for right answers, and only the named ones for wrong answers. */
function budgetsToMeasure(kata: KataWithWrongs): JudgeRequest["budgets"] {
  const wrongs = kata.wrongs.map((wrong) => ({ ...wrong, only: namedBudgets(wrong) }));
  return [...correctSubjects(kata), ...wrongs.filter(({ only }) => only.length > 0)];
}

/** An inconclusive budget is not a difference. */
function differencesOf(
  then: Readonly<Record<string, string>>,
  now: Readonly<Record<string, string>>,
): string[] {
  return [...new Set([...Object.keys(then), ...Object.keys(now)])].flatMap((what) => {
    const [before = "not judged", after = "not judged"] = [then[what], now[what]];
    const isInconclusive = [before, after].some((verdict) => verdict === "inconclusive");
    return before === after || isInconclusive ? [] : [`${what}: ${before} then, ${after} now`];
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
