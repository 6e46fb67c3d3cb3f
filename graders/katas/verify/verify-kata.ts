import { existsSync } from "node:fs";
import { readMistakes } from "../mistakes/read-mistakes.ts";
import { withWrongAnswers } from "../mistakes/with-wrong-answers.ts";
import type { Finding } from "../../model/finding.ts";
import type { BudgetResult } from "../../model/grade-report.ts";
import { KataError } from "../../model/kata-error.ts";
import type { Kata } from "../../model/kata.ts";
import type { Language } from "../../model/language.ts";
import type { DeclaredProperty } from "../../model/outcome.ts";
import type { VerdictRecord } from "../../model/verdict-record.ts";
import { typecheckEach } from "../grading/run/typecheck.ts";
import { baseVersion } from "./base-version.ts";
import { actMargins } from "./checks/act-margins.ts";
import { benchLoads } from "./checks/bench-loads.ts";
import { budgetFits } from "./checks/budget-fits.ts";
import { budgetMargins } from "./checks/budget-margins.ts";
import { budgetSensitivity } from "./checks/budget-sensitivity.ts";
import { builtIns } from "./checks/built-ins.ts";
import { claims } from "./checks/claims.ts";
import { correctPass } from "./checks/correct-pass.ts";
import { counterexamples } from "./checks/counterexamples.ts";
import { deterministic } from "./checks/deterministic.ts";
import { editsFit } from "./checks/edits-fit.ts";
import { enoughSubjects } from "./checks/enough-subjects.ts";
import { examples } from "./checks/examples.ts";
import { files } from "./checks/files.ts";
import { forbiddenApis } from "./checks/forbidden-apis.ts";
import { idsImmutable } from "./checks/ids-immutable.ts";
import { levels } from "./checks/levels.ts";
import { narrowPools } from "./checks/narrow-pools.ts";
import { optionsMeet } from "./checks/options-meet.ts";
import { placeholders } from "./checks/placeholders.ts";
import { points } from "./checks/points.ts";
import { polish } from "./checks/polish.ts";
import { requiredMistakes } from "./checks/required-mistakes.ts";
import { roundGuide } from "./checks/round-guide.ts";
import { rulesCovered } from "./checks/rules-covered.ts";
import { scalingRound } from "./checks/scaling-round.ts";
import { sizesReached } from "./checks/sizes-reached.ts";
import { specDuration } from "./checks/spec-duration.ts";
import { specIsQuick } from "./checks/spec-is-quick.ts";
import { statement } from "./checks/statement.ts";
import { stockMistakesCaught } from "./checks/stock-mistakes-caught.ts";
import { stubFails } from "./checks/stub-fails.ts";
import { stub } from "./checks/stub.ts";
import { tags } from "./checks/tags.ts";
import { types } from "./checks/types.ts";
import { unusedProperties } from "./checks/unused-properties.ts";
import { verdictsKept } from "./checks/verdicts-kept.ts";
import { wrongsKilled } from "./checks/wrongs-killed.ts";
import {
  allSubjects,
  type Depth,
  type Evidence,
  type EvidenceCheck,
  type FileCheck,
  NO_EVIDENCE,
  type RunResult,
  type Trial,
} from "./evidence.ts";
import { JobQueue } from "./job-queue.ts";
import { budgetKills, killsOf, type Matrix } from "./matrix.ts";
import { isMachineBusy, separateNoise } from "./noise.ts";
import { pointToEntries } from "./point-to-entries.ts";
import { separateRemarks } from "./remarks.ts";
import { replayCounterexamples } from "./replay-counterexamples.ts";
import { runBudgets } from "./run-budgets.ts";
import { retimeReference, runCommonSeed, runOtherSeeds } from "./run-specs.ts";
import { holdsAll } from "./run-subjects.ts";
import { runUnpolished } from "./run-unpolished.ts";
import { tryStockMistakes } from "./stock/try-stock-mistakes.ts";
import { surveyInputs } from "./survey-inputs.ts";
import { collectVerdicts } from "./verdicts/collect-verdicts.ts";
import { verifyPython } from "./verify-python.ts";
import { applyWaivers, type Waived } from "./waivers.ts";

/** Checks that run no code, in the order in which an author should fix their findings. */
const FILE_CHECKS: readonly FileCheck[] = [
  files,
  stub,
  statement,
  placeholders,
  tags,
  editsFit,
  enoughSubjects,
];
/** Checks on the results of running the kata. */
const EVIDENCE_CHECKS: readonly EvidenceCheck[] = [
  builtIns,
  stubFails,
  correctPass,
  points,
  polish,
  claims,
  rulesCovered,
  wrongsKilled,
  counterexamples,
  actMargins,
  roundGuide,
  stockMistakesCaught,
  narrowPools,
  optionsMeet,
  sizesReached,
  unusedProperties,
  budgetFits,
  budgetSensitivity,
  ...budgetMargins,
  deterministic,
  specIsQuick,
  specDuration,
  idsImmutable,
];
/** The checks that need neither budgets nor a second run. */
const QUICK_CHECKS: readonly EvidenceCheck[] = [
  builtIns,
  stubFails,
  correctPass,
  points,
  polish,
  claims,
  wrongsKilled,
  actMargins,
  roundGuide,
  unusedProperties,
  idsImmutable,
];

export interface VerifyOptions extends Partial<Pick<Trial, "depth" | "signal" | "onStep">> {
  /** Shared by katas that are verified together. */
  readonly jobs?: JobQueue;
  /** The commit to compare IDs against. Defaults to origin/main or the last commit. */
  readonly base?: string | undefined;
  /** By default, every language that the kata offers is verified. */
  readonly language?: Language | undefined;
}

export interface Verification {
  readonly kata: string;
  readonly depth: Depth;
  readonly findings: readonly Finding[];
  /** Checks that noise left undecided. They neither certify the kata nor reject it. */
  readonly notMeasured: readonly Finding[];
  /** Findings of checks that are newer than the kata. They do not reject it. */
  readonly remarks: readonly Finding[];
  readonly stock: Evidence["stock"];
  readonly waived: readonly Waived[];
  readonly properties: readonly DeclaredProperty[];
  readonly matrix: Matrix;
  readonly budgets: Readonly<Record<string, readonly BudgetResult[]>>;
  /** Only for a built-in kata whose spec has run. */
  readonly verdicts?: VerdictRecord | undefined;
  /** Present if the Python port has run. Its findings are among the others. */
  readonly python?: Pick<Evidence, "matrix" | "budgets"> | undefined;
  /** Total job time, summed over all cores. */
  readonly seconds: number;
}

/** Verifies a kata and returns all findings, in the order of the checks. */
export async function verifyKata(kata: Kata, options: VerifyOptions = {}): Promise<Verification> {
  const { depth = "full", jobs = new JobQueue(), onStep = () => {} } = options;
  const { signal = new AbortController().signal, language } = options;
  let workMs = 0;
  const job: Trial["job"] = (work, how) =>
    jobs.run(() => {
      if (signal.aborted) throw new KataError("interrupted", { slug: kata.slug });
      const startedMs = performance.now();
      return work().finally(() => (workMs += performance.now() - startedMs));
    }, how);
  return await withWrongAnswers(kata, readMistakes(kata), async (wrongs) => {
    const trial = { kata: { ...kata, wrongs }, depth, signal, job, onStep };
    // Cannot be waived: a pack does not get to decide what it may use.
    const forbidden = await forbiddenApis.find(trial.kata);
    const ran: RunResult =
      forbidden.length > 0 || language === "python"
        ? { found: [] }
        : await checkByRunning(trial, options.base);
    const { found, evidence, isComplete = false } = ran;
    const all = [
      ...checkFiles(kata),
      ...(await requiredMistakes.find(kata)),
      ...pointToEntries(found, wrongs),
    ];
    const { findings: left, waived } = applyWaivers(kata, all, { isComplete });
    // A waiver gives a reason about TypeScript, so none applies to Python.
    const python: RunResult =
      forbidden.length > 0 || language === "typescript" ? { found: [] } : await verifyPython(trial);
    const { findings, remarks } = separateRemarks(
      kata,
      [...left, ...python.found],
      evidence?.declared ?? [],
    );
    const verdicts = evidence && collectVerdicts(evidence);
    // Cannot be waived either: users would compare scores that mean different things.
    const altered = verdicts === undefined ? [] : verdictsKept.find(kata, verdicts);
    const isBusy =
      findings.some(({ timing }) => timing === "clear") &&
      (await job(() => Promise.resolve(isMachineBusy()), { alone: true }));
    return {
      kata: kata.slug,
      depth,
      ...separateNoise([...pointToEntries(forbidden, wrongs), ...findings, ...altered], isBusy),
      remarks,
      stock: evidence?.stock ?? [],
      waived,
      properties: (evidence ?? python.evidence)?.declared ?? [],
      matrix: evidence?.matrix ?? {},
      budgets: evidence?.budgets ?? {},
      verdicts,
      python: python.evidence && {
        matrix: python.evidence.matrix,
        budgets: python.evidence.budgets,
      },
      seconds: Math.round(workMs / 100) / 10,
    };
  });
}

export function checkFiles(kata: Kata): Finding[] {
  return FILE_CHECKS.flatMap((check) => check.find(kata, kata.root));
}

/** Nothing is run unless the kata is complete and compiles. */
async function checkByRunning(trial: Trial, base: string | undefined): Promise<RunResult> {
  const { kata, signal, job, onStep } = trial;
  const { spec, bench, reference, stub: stubFile } = kata.paths;
  const benches = kata.manifest.kind === "system" ? [] : [bench];
  const hasAllFiles = [spec, ...benches, reference, stubFile].every((file) => existsSync(file));
  if (!hasAllFiles || editsFit.find(kata, kata.root).length > 0) return { found: [] };

  onStep("types");
  const modules = allSubjects(kata).map(({ file }) => file);
  const typeErrors = types.find(kata, await job(() => typecheckEach(modules, stubFile, signal)));
  if (typeErrors.length > 0) return { found: typeErrors };
  const benchFindings = await benchLoads.find(trial);
  // A full verification would go on to measure that bench.
  if (benchFindings.length > 0 && trial.depth !== "quick") return { found: benchFindings };

  const ran = await checkSpec(trial, base);
  if (!holdsAll(ran.evidence?.first.get(kata.reference.name))) return ran;
  const exampleFindings = await examples.find(trial);
  const levelFindings =
    exampleFindings.length > 0 ? [] : await levels.find(trial, ran.evidence?.declared ?? []);
  return {
    ...ran,
    found: [
      ...ran.found,
      ...exampleFindings,
      ...levelFindings,
      ...(await scalingRound.find(trial, ran.evidence?.declared ?? [])),
      ...benchFindings,
    ],
  };
}

/** Runs the common seed, then the other seeds and budgets. Stops early if the reference fails. */
async function checkSpec(trial: Trial, base: string | undefined): Promise<RunResult> {
  const { kata, depth } = trial;
  const common = await runCommonSeed(trial);
  const { declared, importMs, subjects: first } = common;
  const byWrong = (kills: (name: string) => Matrix[string]): Matrix =>
    Object.fromEntries(kata.wrongs.map(({ name }) => [name, kills(name)]));
  const quick: Evidence = {
    ...NO_EVIDENCE,
    kata,
    depth,
    declared,
    importMs,
    first,
    matrix: byWrong((name) => killsOf(first.get(name))),
    base: baseVersion(kata, base),
  };
  if (!holdsAll(first.get(kata.reference.name))) {
    const referenceOnly = { ...quick, kata: { ...kata, alternatives: [], wrongs: [] }, matrix: {} };
    return check([builtIns, correctPass, points], referenceOnly);
  }
  if (depth === "quick") return check(QUICK_CHECKS, quick);

  const [measured, seeded, stock, unpolished, surveys, replays] = await Promise.all([
    runBudgets(trial),
    runOtherSeeds(trial, common),
    tryStockMistakes(trial, declared),
    runUnpolished(trial, declared),
    surveyInputs(trial, declared),
    replayCounterexamples(trial, quick),
  ]);
  const matrix = byWrong((name) => [
    ...seeded.matrix[name]!,
    ...budgetKills(measured.budgets[name]),
  ]);
  const full = { ...seeded, ...measured, stock, unpolished, surveys, replays, matrix };
  const evidence = { ...quick, ...full };
  const isSlow =
    specDuration.find(evidence).length > 0 && deterministic.find(evidence).length === 0;
  const retimed = isSlow ? await retimeReference(trial, evidence) : {};
  return { ...check(EVIDENCE_CHECKS, { ...evidence, ...retimed }), isComplete: true };
}

function check(checks: readonly EvidenceCheck[], evidence: Evidence): RunResult {
  return { found: checks.flatMap((each) => each.find(evidence)), evidence };
}
