/** What the CLI may use of content/, grading/, verify/ and compat/. Each command of the bundle loads only what it imports. */
export { releasedCheckId } from "./compat/check-ids.ts";
export { HASHED_LINE_ENDINGS } from "./compat/crlf-hashes.ts";
export { format2System, keywordSystem } from "./compat/frozen-systems.ts";
export { atVersion, versionOf } from "./compat/worksheet-versions.ts";
export { topicOf } from "./content/cards/card-topic.ts";
export type { Card } from "./content/cards/card.ts";
export { readCards } from "./content/cards/read-cards.ts";
export { catalogEntry, findKatas, loadKata, loadKataAt } from "./content/catalog/catalog.ts";
export { exampleTestsFor } from "./content/catalog/example-tests.ts";
export { findProperties, type PropertyLocation } from "./content/catalog/find-properties.ts";
export { familyFiles } from "./content/catalog/families.ts";
export {
  equalSpecs,
  hasFileHash,
  referenceHash,
  specHash,
} from "./content/catalog/hash/spec-hash.ts";
export { readRound } from "./content/catalog/read-round.ts";
export { readLevels } from "./content/catalog/levels/read-levels.ts";
export { checkPackFiles } from "./content/catalog/packs/check-pack-files.ts";
export { checkPack } from "./content/catalog/packs/check-pack.ts";
export { readCoachProof, writeCoachProof } from "./content/catalog/packs/coach-proof.ts";
export { packHash } from "./content/catalog/packs/pack-hash.ts";
export { PACK_FORMAT, openPack, readPack } from "./content/catalog/packs/read-pack.ts";
export { isSystemFile } from "./content/files/system-files.ts";
export { requireSolutions } from "./content/catalog/packs/require-solutions.ts";
export {
  BUILT,
  PACKAGE_ROOT,
  chapterFamilies,
  chapterPage,
  docsPage,
  SHARED_RULES,
  filesUnder,
  isBuiltIn,
  kataPaths,
  packageVersion,
  packFolders,
  packManifest,
  packProof,
} from "./content/catalog/paths.ts";
export { LEVEL_ORDER, findKata, readIndex, type KataOnDisk } from "./content/catalog/read-index.ts";
export { isOversized } from "./content/catalog/attempt-size.ts";
export { refuseOversized } from "./content/catalog/refuse-oversized.ts";
export { render } from "./content/catalog/render-template.ts";
export {
  taskOf,
  rulesOf,
  fullStatement,
  withoutPageLinks,
} from "./content/catalog/statement-text.ts";
export { declarationsOf, parseStatement } from "./content/catalog/statement.ts";
export { suggest } from "./content/catalog/suggest.ts";
export { appendLine } from "./content/files/append-line.ts";
export {
  canonicalPath,
  isInside,
  isSamePath,
  withSlashes,
} from "./content/files/canonical-path.ts";
export { withCrlf, withLf } from "./content/files/line-endings.ts";
export { pathFrom } from "./content/files/path-from.ts";
export { readInput } from "./content/files/read-input.ts";
export {
  createFile,
  isMissingOrEmpty,
  replaceChosenFile,
  replaceFile,
} from "./content/files/replace-file.ts";
export { saveFile } from "./content/files/save-file.ts";
export { makeScratchFolder, removeScratchFolder } from "./content/files/scratch-folder.ts";
export { shellWord } from "./content/files/shell-word.ts";
export { readState, removeState, warnIfDamaged, writeState } from "./content/files/state-file.ts";
export {
  cannotWrite,
  wouldOverwrite,
  describeFileError,
} from "./content/files/describe-file-error.ts";
export { formatDiff } from "./content/mistakes/mistakes-page.ts";
export { readMistakes, type Mistake } from "./content/mistakes/read-mistakes.ts";
export { readTags } from "./content/mistakes/subject-tags.ts";
export { findMistake, mistakeAsModule, pageAsModules } from "./content/mistakes/convert-mistake.ts";
export { withWrongAnswers } from "./content/mistakes/with-wrong-answers.ts";
export { stubAtLevel } from "./content/catalog/levels/stub-parts.ts";
export { formatManifest } from "./content/catalog/write-manifest.ts";
export type {
  ActReport,
  DeclaredAct,
  Flow,
  Measure,
  SlowRequest,
} from "./content/model/act-report.ts";
export type { ReferenceCosts } from "./content/model/coach-proof.ts";
export type { Context, Output } from "./content/model/context.ts";
export { ERRORS } from "./content/model/error-table.ts";
export { EXIT, type ExitCode } from "./content/model/exit-code.ts";
export {
  GradeReport,
  type BudgetResult,
  type PropertyResult,
} from "./content/model/grade-report.ts";
export { formatLimit, MAX_BYTES, MAX_COUNT } from "./content/model/input-limits.ts";
export { instantOf } from "./content/model/instant.ts";
export { KataError } from "./content/model/kata-error.ts";
export { KataManifest, type KataLevel } from "./content/model/kata-manifest.ts";
export type { Kata, CatalogEntry, LibraryEntry } from "./content/model/kata.ts";
export { formatMeasure, shareOfLimit, worstMeasure } from "./content/model/measure.ts";
export { oneLine } from "./content/model/one-line.ts";
export type { DeclaredBudget } from "./content/model/bench.ts";
export type { Failure } from "./content/model/outcome.ts";
export type { Library, Pack } from "./content/model/pack.ts";
export { plural } from "./content/model/plural.ts";
export { isSlug, nameOf, slugIn } from "./content/model/slug.ts";
export type { ChartPanel, ChartSeries } from "./content/model/time-chart.ts";
export type { Trace } from "./content/model/trace.ts";
export { withoutControls } from "./content/model/without-controls.ts";
export { debugPlan } from "./grading/grade/debug-plan.ts";
export { gradeAttempt, type GradeProgress } from "./grading/grade/grade-attempt.ts";
export { traceExample } from "./grading/grade/trace-example.ts";
export { tryExamples, type ExampleRun } from "./grading/grade/try-examples.ts";
export type { RequestUsage } from "./content/model/request-usage.ts";
export type { Fleet, FullLoad, ScaleDeclaration, ScaleReport } from "./content/model/scale.ts";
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
