/** The engine's one face. The CLI is split by command (cli/bundle-cli.ts): each loads only what it imports. */
export type { Card } from "./cards/card.ts";
export { readCards } from "./cards/read-cards.ts";
export { isOversized } from "./catalog/attempt-size.ts";
export {
  canonicalPath,
  isInside,
  isSamePath,
  pathBelow,
  withSlashes,
} from "./catalog/canonical-path.ts";
export { catalogEntry, findKatas, loadKata, loadKataAt } from "./catalog/catalog.ts";
export { onlyExamples } from "./catalog/levels/example-parts.ts";
export { readLevels } from "./catalog/levels/read-levels.ts";
export { additionsOf, stubAtLevel, stubParts } from "./catalog/levels/stub-parts.ts";
export { HASHED_LINE_ENDS, withCrlf, withLf } from "./catalog/line-ends.ts";
export { equalSpecs, hasFileHash, referenceHash } from "./catalog/hash/spec-hash.ts";
/** @public A later `kata verify --same-as` asks this build for it. */
export { specHash } from "./catalog/hash/spec-hash.ts";
export { makeFolder } from "./catalog/make-folder.ts";
export { checkPackFiles } from "./catalog/packs/check-pack-files.ts";
export { readCoachProof, writeCoachProof } from "./catalog/packs/coach-proof.ts";
export { checkPack } from "./catalog/packs/check-pack.ts";
export { PACK_FORMAT, openPack, readPack } from "./catalog/packs/read-pack.ts";
export {
  ATTEMPT_GLOBALS,
  BUILT,
  PACKAGE_ROOT,
  chapterPage,
  filesUnder,
  kataPaths,
  modulesIn,
  packageVersion,
  packFolders,
  packManifest,
  packProof,
  specFiles,
  typePaths,
} from "./catalog/paths.ts";
export { readInput } from "./catalog/read-input.ts";
export { LEVEL_ORDER, findKata, readIndex, type KataOnDisk } from "./catalog/read-index.ts";
export { renameWithRetry } from "./catalog/rename-with-retry.ts";
export { createFile, isVacant, replaceChosenFile, replaceFile } from "./catalog/replace-file.ts";
export { makeScratchFolder, removeScratchFolder } from "./catalog/scratch-folder.ts";
export { resolveCitations } from "./catalog/shared-rules.ts";
export { sleepSync } from "./catalog/sleep-sync.ts";
export { declaredBudgets } from "./run/measure-budgets.ts";
export type { DeclaredBudget } from "./model/outcome.ts";
export { declarationsOf, parseStatement } from "./catalog/statement.ts";
export { valueExports as stubExports } from "./catalog/stub-exports.ts";
export { suggest } from "./catalog/suggest.ts";
export { exampleTestsFor } from "./catalog/example-tests.ts";
export { packHash } from "./catalog/packs/pack-hash.ts";
export { addBudgets, forfeitBudgets } from "./grade/add-budgets.ts";
export { debugPlan } from "./grade/debug-plan.ts";
export type { LocalRun } from "./local/local-run.ts";
export { runVitest } from "./local/run-vitest.ts";
export { gradeAttempt, type GradeProgress, type GradeRequest } from "./grade/grade-attempt.ts";
export { traceExample } from "./grade/trace-example.ts";
export { BUDGET_POINTS, PROPERTY_POINTS, score } from "./judge/score.ts";
export { formatDiff } from "./mistakes/mistakes-page.ts";
export { BUDGET, readMistakes, type Mistake } from "./mistakes/read-mistakes.ts";
export { readTags } from "./mistakes/subject-tags.ts";
export { findMistake, wholeModule } from "./mistakes/whole-module.ts";
export { withWrongs } from "./mistakes/with-wrongs.ts";
export type { Figures } from "./model/coach-proof.ts";
export { ERRORS } from "./model/error-table.ts";
export { EXIT, type ExitCode } from "./model/exit-code.ts";
export { MAX_BYTES, MAX_COUNT, formatLimit } from "./model/input-limits.ts";
export { GradeReport, type BudgetResult, type PropertyResult } from "./model/grade-report.ts";
export { KataError } from "./model/kata-error.ts";
export { KataManifest, type KataLevel } from "./model/kata-manifest.ts";
export type { Kata } from "./model/kata.ts";
export type { CatalogEntry } from "./model/kata.ts";
export type { Library, LibraryEntry, Pack, PackPlace } from "./model/pack.ts";
export { plural } from "./model/plural.ts";
export { isSlug, nameOf, slugIn } from "./model/slug.ts";
export type { SpecVersion } from "./model/spec-version.ts";
export type { Trace } from "./model/trace.ts";
export { canLoadGrader } from "./run/can-load-grader.ts";
export { activeProtections } from "./run/protections.ts";
export { WarmSpec } from "./run/warm-spec.ts";
export { checkWorkerUser, workerUser } from "./run/worker-user.ts";
export { addMistake } from "./verify/authoring/add-mistake.ts";
export { rebaseMistakes } from "./verify/authoring/rebase-mistakes.ts";
export { requireReach } from "./verify/require-reach.ts";
export { contentHash, isProven, recordProof } from "./verify/content-hash.ts";
export { huntableWrongs, type HuntableWrong } from "./verify/hunt/huntable-wrongs.ts";
export { shortestKill } from "./verify/hunt/shortest-kill.ts";
export { tryHunt, type HuntResult } from "./verify/hunt/try-hunt.ts";
export { JobQueue } from "./verify/job-queue.ts";
export { judgeRepair, type RepairResult } from "./verify/repair/judge-repair.ts";
export { plantMistakes, type Planted } from "./verify/repair/plant-mistakes.ts";
export { recordEquivalent } from "./verify/mutants/record-equivalent.ts";
export { verifyMutants, type MutantVerification } from "./verify/mutants/verify-mutants.ts";
export { buildCommit } from "./verify/same-as/build-commit.ts";
export { compareJudges, type JudgeComparison } from "./verify/same-as/compare-judges.ts";
export { runSubjects } from "./verify/run-subjects.ts";
export { slugsChanged } from "./verify/slugs-changed.ts";
export {
  isProof,
  keepVerification,
  readVerification,
  verificationKey,
} from "./verify/verification-cache.ts";
export { takeFigures } from "./verify/take-figures.ts";
export { verifyKata, type Verification } from "./verify/verify-kata.ts";
export { withoutClaims } from "./catalog/without-claims.ts";
