/** What the CLI may use of content/, grading/, verify/ and compat/. Each command of the bundle loads only what it imports. */
export { releasedCheckId } from "./verify/check-ids.ts";
export { HASHED_LINE_ENDINGS } from "../files/line-endings.ts";
export { catalogEntry, findKatas, loadKata, loadKataAt } from "./catalog/catalog.ts";
export { exampleTestsFor } from "./catalog/example-tests.ts";
export { findProperties, type PropertyLocation } from "./catalog/find-properties.ts";
export { familyFiles } from "./catalog/families.ts";
export { equalSpecs, hasFileHash, referenceHash, specHash } from "./catalog/hash/spec-hash.ts";
export { readRound } from "./catalog/read-round.ts";
export { readLevels } from "./catalog/levels/read-levels.ts";
export { checkPackFiles } from "./catalog/packs/check-pack-files.ts";
export { checkPack } from "./catalog/packs/check-pack.ts";
export { readCoachProof, writeCoachProof } from "./catalog/packs/coach-proof.ts";
export { packHash } from "./catalog/packs/pack-hash.ts";
export { PACK_FORMAT, openPack, readPack } from "./catalog/packs/read-pack.ts";
export { isSystemFile } from "../files/system-files.ts";
export { requireSolutions } from "./catalog/packs/require-solutions.ts";
export {
  BUILT,
  chapterFamilies,
  chapterPage,
  SHARED_RULES,
  isBuiltIn,
  kataPaths,
  packageVersion,
  packFolders,
  packManifest,
  packProof,
} from "./catalog/paths.ts";
export { kataRows } from "./catalog/kata-rows.ts";
export { docsPage } from "../files/docs-page.ts";
export { filesUnder } from "../files/files-under.ts";
export { PACKAGE_ROOT } from "../files/package-root.ts";
export { LEVEL_ORDER, findKata, readIndex, type KataOnDisk } from "./catalog/read-index.ts";
export { isOversized } from "./catalog/attempt-size.ts";
export { refuseOversized } from "./catalog/refuse-oversized.ts";
export { render } from "../files/render-template.ts";
export { taskOf, rulesOf, fullStatement, withoutPageLinks } from "./catalog/statement-text.ts";
export { declarationsOf, parseStatement } from "./catalog/statement.ts";
export { suggest } from "../model/suggest.ts";
export { appendLine } from "../files/append-line.ts";
export { canonicalPath, isInside, isSamePath, withSlashes } from "../files/canonical-path.ts";
export { withCrlf, withLf } from "../files/line-endings.ts";
export { pathFrom } from "../files/path-from.ts";
export { readInput } from "../files/read-input.ts";
export {
  createFile,
  isMissingOrEmpty,
  replaceChosenFile,
  replaceFile,
} from "../files/replace-file.ts";
export { saveFile } from "../files/save-file.ts";
export { makeScratchFolder, removeScratchFolder } from "../files/scratch-folder.ts";
export { shellWord } from "../files/shell-word.ts";
export { readState, removeState, warnIfDamaged, writeState } from "../files/state-file.ts";
export { cannotWrite, wouldOverwrite, describeFileError } from "../files/describe-file-error.ts";
export { formatDiff } from "./mistakes/mistakes-page.ts";
export { readMistakes, type Mistake } from "./mistakes/read-mistakes.ts";
export { readTags } from "./mistakes/subject-tags.ts";
export { findMistake, mistakeAsModule, pageAsModules } from "./mistakes/convert-mistake.ts";
export { withWrongAnswers } from "./mistakes/with-wrong-answers.ts";
export { stubAtLevel } from "./catalog/levels/stub-parts.ts";
export { formatManifest } from "./catalog/write-manifest.ts";
export type { ActReport, DeclaredAct, Flow, Measure, SlowRequest } from "../model/act-report.ts";
export type { ReferenceCosts } from "../model/coach-proof.ts";
export type { Context, Output } from "../model/context.ts";
export { ERRORS } from "../model/error-table.ts";
export { EXIT, type ExitCode } from "../model/exit-code.ts";
export { GradeReport, type BudgetResult, type PropertyResult } from "../model/grade-report.ts";
export { formatLimit, MAX_BYTES, MAX_COUNT } from "../model/input-limits.ts";
export { instantOf } from "../model/instant.ts";
export { KataError } from "../model/kata-error.ts";
export { KataManifest, type KataLevel } from "../model/kata-manifest.ts";
export type { Kata, CatalogEntry, LibraryEntry } from "../model/kata.ts";
export { formatMeasure, shareOfLimit, worstMeasure } from "../model/measure.ts";
export { oneLine } from "../model/one-line.ts";
export type { DeclaredBudget } from "../model/bench.ts";
export type { Failure } from "../model/outcome.ts";
export type { Library, Pack } from "../model/pack.ts";
export { plural } from "../model/plural.ts";
export { isSlug, nameOf, slugIn } from "../model/slug.ts";
export type { ChartPanel, ChartSeries } from "../model/time-chart.ts";
export type { Trace } from "../model/trace.ts";
export { withoutControls } from "../model/without-controls.ts";
export { debugPlan } from "./grading/grade/debug-plan.ts";
export {
  gradeAttempt,
  type GradeProgress,
  type GradeRequest,
} from "./grading/grade/grade-attempt.ts";
export { traceExample } from "./grading/grade/trace-example.ts";
export { tryExamples, type ExampleRun } from "./grading/grade/try-examples.ts";
export type { RequestUsage } from "../model/request-usage.ts";
export type { Fleet, FullLoad, ScaleDeclaration, ScaleReport } from "../model/scale.ts";
export { extrapolate } from "./grading/scale/extrapolate.ts";
export { meanCost } from "./grading/grade/add-costs.ts";
export { ideaHolds, polishLeft } from "./grading/judge/idea.ts";
export { BUDGET_POINTS, PROPERTY_POINTS, worthOf } from "./grading/judge/score.ts";
export type { LocalRun } from "./grading/local/local-run.ts";
export { runVitest } from "./grading/local/run-vitest.ts";
export { canLoadGrader } from "./grading/run/can-load-grader.ts";
export { commitOf } from "./grading/run/git.ts";
export { declaredBudgets } from "./grading/run/measure-budgets.ts";
export { activeProtections } from "./grading/run/protections.ts";
export { WarmSpec } from "./grading/run/warm-spec.ts";
export { checkWorkerUser, workerUser } from "./grading/run/worker-user.ts";
export { ideaMistakes } from "./verify/idea-mistakes.ts";
export { addMistake } from "./verify/authoring/add-mistake.ts";
export { rebaseMistakes } from "./verify/authoring/rebase-mistakes.ts";
export { contentHash, isProven, recordProof } from "./verify/content-hash.ts";
export { huntableWrongs, type HuntableWrong } from "./verify/hunt/huntable-wrongs.ts";
export { shortestKill } from "./verify/hunt/shortest-kill.ts";
export { tryHunt, type HuntResult } from "./verify/hunt/try-hunt.ts";
export { JobQueue } from "./verify/job-queue.ts";
export { recordEquivalent } from "./verify/mutants/record-equivalent.ts";
export { verifyMutants, type MutantVerification } from "./verify/mutants/verify-mutants.ts";
export { judgeRepair, type RepairResult } from "./verify/repair/judge-repair.ts";
export { plantMistakes, type Planted } from "./verify/repair/plant-mistakes.ts";
export { requireAllowedApis } from "./verify/require-allowed-apis.ts";
export { runSubjects } from "./verify/run-subjects.ts";
export {
  carryScores,
  scoresStillCount,
  type SpecComparison,
  verdictsAt,
} from "./verify/verdicts/carry-scores.ts";
export { recordVerdicts } from "./verify/verdicts/verdict-file.ts";
export { slugsChanged } from "./verify/slugs-changed.ts";
export {
  declaredActs,
  figuresHash,
  measureDesigns,
  playReference,
  type MeasuredDesign,
} from "./verify/measure-designs.ts";
export { measureReference } from "./verify/measure-reference.ts";
export {
  isClean,
  isProof,
  cacheVerification,
  readVerification,
  verificationKey,
} from "./verify/verification-cache.ts";
export { verifyKata, type Verification } from "./verify/verify-kata.ts";
