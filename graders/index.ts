/** The engine's public face. */
export { suggest } from "./catalog/suggest.ts";
export { equalSpecs } from "./catalog/hash/spec-hash.ts";
/** @public A later `kata verify --same-as` asks this build for it. */
export { specHash } from "./catalog/hash/spec-hash.ts";
export { buildCommit } from "./verify/same-as/build-commit.ts";
export { compareJudges, type JudgeComparison } from "./verify/same-as/compare-judges.ts";
export { catalogEntry, findKatas, loadKata, loadKataAt } from "./catalog/catalog.ts";
export { checkPack } from "./catalog/packs/check-pack.ts";
export { gradeAttempt, type GradeProgress } from "./grade/grade-attempt.ts";
export { traceExample } from "./grade/trace-example.ts";
export { GradeReport, type BudgetResult, type PropertyResult } from "./model/grade-report.ts";
export { KataManifest } from "./model/kata-manifest.ts";
export type { Kata } from "./model/kata.ts";
export type { SpecVersion } from "./model/spec-version.ts";
export type { Trace } from "./model/trace.ts";
export { activeProtections } from "./run/protections.ts";
export { WarmSpec } from "./run/warm-spec.ts";
export { readTags } from "./mistakes/subject-tags.ts";
export { formatDiff } from "./mistakes/mistakes-page.ts";
export { BUDGET, readMistakes, type Mistake } from "./mistakes/read-mistakes.ts";
export { findMistake, wholeModule } from "./mistakes/whole-module.ts";
export { withWrongs } from "./mistakes/with-wrongs.ts";
export { contentHash, isProven, recordProof } from "./verify/content-hash.ts";
export { JobQueue } from "./verify/job-queue.ts";
export { slugsChanged } from "./verify/slugs-changed.ts";
export {
  isProof,
  keepVerification,
  readVerification,
  verificationKey,
} from "./verify/verification-cache.ts";
export { recordEquivalent } from "./verify/mutants/record-equivalent.ts";
export { verifyMutants, type MutantVerification } from "./verify/mutants/verify-mutants.ts";
export { verifyKata, type Verification } from "./verify/verify-kata.ts";
export { huntableWrongs, type HuntableWrong } from "./verify/hunt/huntable-wrongs.ts";
export { shortestKill } from "./verify/hunt/shortest-kill.ts";
export { tryHunt, type HuntResult } from "./verify/hunt/try-hunt.ts";
export { addMistake } from "./verify/authoring/add-mistake.ts";
export { rebaseMistakes } from "./verify/authoring/rebase-mistakes.ts";
