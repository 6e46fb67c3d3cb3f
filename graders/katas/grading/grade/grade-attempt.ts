import { randomUUID } from "node:crypto";
import { lstatSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { languageOf } from "../../../model/language.ts";
import { fileHash, referenceHash, specHash } from "../../catalog/hash/spec-hash.ts";
import { readPythonInterface } from "../../catalog/python-paths.ts";
import { canonicalPath } from "../../../files/canonical-path.ts";
import { decodeLossy } from "../../../model/decode-text.ts";
import type { ForbiddenUse } from "../../../model/forbidden-use.ts";
import type { GradeReport } from "../../../model/grade-report.ts";
import { KataError } from "../../../model/kata-error.ts";
import type { SpecPlan } from "../../../model/outcome.ts";
import { mainRulesHold } from "../judge/main-rules.ts";
import { score } from "../judge/score.ts";
import { judgeVerdict } from "../judge/verdict.ts";
import { withConfirmedTimeout } from "../run/confirm-timeout.ts";
import { activeProtections } from "../run/protections.ts";
import { runSpec, type SpecProgress, type SpecRun } from "../run/run-spec.ts";
import { isStaticCheckEnabled } from "../run/sandbox.ts";
import { isOverLimit, staticCheck } from "../run/static-check.ts";
import { typecheck, type TypeCheck } from "../run/typecheck.ts";
import { WarmSpec } from "../run/warm-spec.ts";
import { addBudgets, loadBudgetJudge } from "./add-budgets.ts";
import { addCalls } from "./add-calls.ts";
import { addCosts } from "./add-costs.ts";
import { checkProperty, checkReadable, checkReplayed, readToken } from "./check-request.ts";
import { environment } from "./environment.ts";
import type { GradeRequest } from "./grade-request.ts";
import { explainMissing } from "./missing-exports.ts";
import { propertyResults } from "./property-results.ts";
import { pythonFacts } from "./python-facts.ts";
import {
  freshSeedOf,
  judgeDoubt,
  judgeGradable,
  judgeStop,
  NOTHING_RAN,
  stopLocation,
  withFreshSeedNote,
  withReplayNote,
} from "./read-run.ts";
import { renewToken } from "./renew-token.ts";
import { encodeReplayToken } from "./replay-token.ts";
import { type Requirements, withRequirements } from "./requirements.ts";
import { runPastPolish } from "./run-past-polish.ts";
import { specPlan } from "./spec-plan.ts";
import { tailorAdvice, tailorTypeProblems } from "./tailor-advice.ts";

const NO_TYPE_PROBLEMS: TypeCheck = { problems: [], missing: [] };

/**
 * Grades one attempt: type check and properties in parallel, then budgets if the main rules pass. A bad attempt is a
 * verdict, not an error.
 * @throws KataError when there is nothing to grade, our content is broken, or it was aborted.
 */
export async function gradeAttempt(request: GradeRequest): Promise<GradeReport> {
  const { kata, warm = new WarmSpec({ isForOneGrade: true }) } = request;
  // The worker boots while the attempt is read and checked.
  warm.prepareWorker();
  try {
    const report = await withRequirements(kata, request, (it) =>
      gradeAgainst({ ...request, warm }, it),
    );
    if (report.language !== "python") return report;
    const { inPythonTerms } = await import("../python-wording/in-python-terms.ts");
    return inPythonTerms(
      report,
      readPythonInterface(kata.paths),
      decodeLossy(readFileSync(request.file)),
    );
  } finally {
    await warm.endGrade();
  }
}

async function gradeAgainst(
  request: GradeRequest,
  requirements: Requirements,
): Promise<GradeReport> {
  const { kata, file, signal } = request;
  const startedAt = new Date();
  const started = performance.now();
  checkReadable(file, kata.slug);
  const python = languageOf(file) === "python" ? pythonFacts(kata) : undefined;
  const hash = specHash(kata);
  const token =
    request.replay === undefined ? undefined : readToken(request.replay, kata.slug, request.only);
  if (token !== undefined && token.specHash !== hash)
    request.onProgress?.({ kind: "spec-changed" });

  request.onProgress?.({ kind: "phase", phase: "properties" });
  const plan = specPlan(request, requirements, token);
  const found = await findForbiddenUses(request);
  const {
    types,
    typesMs,
    run: firstRun,
  } = await judgeCorrectness(request, requirements, plan, found);
  const denials = firstRun.refusal?.denials ?? found;
  throwIfInterrupted(request);
  const propertiesMs = performance.now() - started;
  const renewed = token && renewToken(token, hash, firstRun);
  if (renewed !== undefined) {
    const replay = encodeReplayToken(renewed);
    const only = request.only === undefined ? {} : { only: renewed.property };
    return await gradeAgainst({ ...request, replay, ...only }, requirements);
  }
  checkReplayed(plan, firstRun);
  const { run, stops } = await runPastPolish(kata, plan, firstRun, signal);
  throwIfInterrupted(request);
  const all = await addCalls(kata, plan, propertyResults(kata, run, plan, hash, stops), signal);
  throwIfInterrupted(request);
  const properties = all.filter(({ id }) => requirements.properties?.includes(id) ?? true);
  checkProperty(plan.only, properties, kata.slug);

  const ungradable = await judgeGradable(denials, types, run, (missing) =>
    explainMissing(file, requirements.stub, missing),
  );
  const stop = ungradable === undefined ? judgeStop(run, kata.slug) : undefined;
  const partial = request.only !== undefined || token !== undefined;
  const judged = partial ? properties.filter(({ id }) => id === plan.only) : properties;
  const judgment =
    ungradable ??
    judgeDoubt(run) ??
    withReplayNote(withFreshSeedNote(judgeVerdict(judged, [], stop), run), run);
  const totalMs = performance.now() - started;
  const report: GradeReport = {
    schemaVersion: 1,
    id: randomUUID(),
    kata: kata.slug,
    specHash: hash,
    referenceHash: referenceHash(kata),
    ...python,
    subject: { kind: request.kind ?? "attempt", file, hash: fileHash(file) },
    seed: plan.seed,
    ...freshSeedOf(plan),
    options: {
      budget: request.budget,
      ...(request.pins === false && { pins: false }),
      ...(request.only === undefined ? {} : { only: request.only }),
      ...(request.runs === undefined ? {} : { runs: request.runs }),
      ...(request.replay === undefined ? {} : { replay: request.replay }),
    },
    environment: environment(),
    protections: activeProtections(),
    denials,
    typeProblems: tailorTypeProblems(types.problems, denials),
    properties,
    budgets: [],
    ...(kata.pack?.isForStudents === true && { advisory: true }),
    score: score(all, undefined, {
      only: plan.only === undefined ? requirements.properties : [plan.only],
      nothingCounts: ungradable !== undefined || judgment.reason === "tampered",
      stopped: stop !== undefined,
    }),
    ...judgment,
    solved: false,
    output: run.process.output,
    times: {
      startedAt: startedAt.toISOString(),
      typesMs,
      propertiesMs,
      budgetsMs: 0,
      totalMs,
    },
  };
  if (!request.budget || partial || requirements.properties !== undefined) {
    return addCosts(report, kata.manifest);
  }
  if (mainRulesHold(report)) request.onProgress?.({ kind: "phase", phase: "budgets", report });
  return await addBudgets(report, {
    kata,
    file,
    signal,
    hasSpareCore: availableParallelism() > 1,
    timesReference: request.timesReference,
    onBudget: (id) => request.onProgress?.({ kind: "budget", id }),
  });
}

/**
 * Finds what the attempt must not use. Our own subjects are linted instead. Size limits apply even
 * if the static check is disabled.
 */
async function findForbiddenUses({
  file,
  kata,
  kind = "attempt",
}: GradeRequest): Promise<ForbiddenUse[]> {
  if (kind !== "attempt") return [];
  const uses = await staticCheck(file);
  if (!isStaticCheckEnabled()) return uses.filter(isOverLimit);
  const stub = readFileSync(kata.paths.stub, "utf8");
  return uses.map((use) => tailorAdvice(use, stub));
}

/**
 * Runs the type check and the spec in parallel, and aborts the spec if the attempt does not
 * compile.
 */
async function judgeCorrectness(
  request: GradeRequest,
  { stub }: Requirements,
  plan: SpecPlan,
  denials: readonly ForbiddenUse[],
): Promise<{ types: TypeCheck; typesMs: number; run: SpecRun }> {
  if (denials.some(isOverLimit)) {
    return { types: NO_TYPE_PROBLEMS, typesMs: 0, run: NOTHING_RAN };
  }
  const { kata, file, signal, warm, onProgress } = request;
  const started = performance.now();
  const stopSpec = new AbortController();
  const either =
    signal === undefined ? stopSpec.signal : AbortSignal.any([signal, stopSpec.signal]);
  let typesMs = 0;
  // The compiler would resolve imports relative to a link; every other tool uses its target.
  const target = lstatSync(file).isSymbolicLink() ? canonicalPath(file) : file;
  const checking =
    languageOf(file) === "python"
      ? Promise.resolve(NO_TYPE_PROBLEMS)
      : typecheck(target, stub, signal, kata.paths.stub);
  const checked = checking.then((types) => {
    typesMs = performance.now() - started;
    if (types.problems.length > 0 || types.missing.length > 0) stopSpec.abort();
    return types;
  });
  const onSpecProgress = (progress: SpecProgress): void => {
    // Once a later pass starts, budgets are likely to follow, so preload their code. A load error surfaces then.
    const isLaterPass = progress.kind === "started" && progress.subject !== "attempt";
    if (isLaterPass && request.budget) loadBudgetJudge().catch(() => {});
    onProgress?.(progress);
  };
  const options = { signal: either, ...(warm && { warm }), onProgress: onSpecProgress };
  const ran =
    denials.length > 0
      ? Promise.resolve(NOTHING_RAN)
      : withConfirmedTimeout(() => runSpec(kata, plan, options), stopLocation);
  // Both settle before anything is thrown, so that no process is left behind.
  const [types, run] = await Promise.allSettled([checked, ran]);
  throwIfInterrupted(request);
  if (types.status === "fulfilled" && stopSpec.signal.aborted) {
    // Discard the partial run: how far the spec got depends on timing, and the report must be deterministic.
    return { types: types.value, typesMs, run: NOTHING_RAN };
  }
  if (run.status === "rejected") throw run.reason;
  if (types.status === "rejected") {
    if (types.reason instanceof KataError) throw types.reason;
    const why = `the type check did not run: ${String(types.reason)}`;
    throw new KataError("grader-broken", { slug: kata.slug, why }, types.reason);
  }
  const problems = run.value.refusal?.syntaxErrors ?? types.value.problems;
  return { types: { ...types.value, problems }, typesMs, run: run.value };
}

function throwIfInterrupted({ signal, kata }: GradeRequest): void {
  if (signal?.aborted === true) throw new KataError("interrupted", { slug: kata.slug });
}
