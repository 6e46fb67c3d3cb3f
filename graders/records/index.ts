/* A user's work on disk: the workspace's folder, attempts, history and packs. */

export {
  ATTEMPTS,
  claimWorkspace,
  EXAMPLE_TESTS,
  findWorkspace,
  PYTHON_TEST_FILE,
  isWorkspace,
  STATE,
  WORK_FOLDERS,
  TEST_FILE,
} from "./workspace.ts";
export { languageFile, preferLanguage, preferredLanguage } from "./preferred-language.ts";

export { findAttemptIn } from "./attempts/attempt-places.ts";
export { writeAttempt } from "./attempts/attempt.ts";
export { currentLanguage, inCurrentLanguage } from "./attempts/current-language.ts";
export { refreshTsconfig, writeVsCodeSettings } from "./attempts/editor-settings.ts";
export { type BudgetedRule, budgetedRules } from "./attempts/levels/budgeted-rules.ts";
export { gradeInLevels } from "./attempts/levels/grade-in-levels.ts";
export { levelExamples } from "./attempts/levels/level-files.ts";
export { statementUpTo } from "./attempts/levels/level-statement.ts";
export { openLevel } from "./attempts/levels/open-level.ts";
export { shownLevel, shownLevels } from "./attempts/levels/shown-levels.ts";
export { type KataAtPath, kataAtPath } from "./attempts/kata-at-path.ts";
export {
  type Attempt,
  currentSlug,
  hasAttemptFiles,
  inferSlug,
  locateAttempt,
} from "./attempts/locate-attempt.ts";
export {
  attemptsFolder,
  startAttempt,
  type StartedAttempt,
  type StartOptions,
} from "./attempts/start-attempt.ts";

export { levelMinutes, minutesBetween } from "./history/attempts.ts";
export { isBackup } from "./history/backups.ts";
export { closeRound } from "./history/close-round.ts";
export { bestOf, failingIn, isPass, isSolving, scopeOf } from "./history/grade.ts";
export { isGradedSource } from "./history/graded-file.ts";
export { appendEvent, appendReport, historyFile } from "./history/history-file.ts";
export type { Hunt, HuntStep } from "./history/hunts.ts";
export { installedSpecs } from "./history/installed-specs.ts";
export {
  kataHistories,
  type KataHistory,
  type PastAttempt,
  type PastGrade,
} from "./history/kata-history.ts";
export { isByOlderSpec, type KataRecord } from "./history/kata-record.ts";
export { readLastReport } from "./history/last-report.ts";
export { addMilestone, readMilestones, setMilestone } from "./history/milestones.ts";
export { mocksOf, readRecords, type Records, skimRecords } from "./history/records.ts";
export {
  type Dated,
  DEFAULT_MINUTES,
  type Format,
  FORMATS,
  isEmptyRound,
  type MockEnd,
  type RepairEnd,
} from "./history/rounds.ts";
export { reportFiles } from "./history/save-report.ts";
export { openHints, takeHints, type TakenHints } from "./history/take-hints.ts";
export { budgetRatio } from "./history/time-ratio.ts";
export { isSolutionOpen, unlockSolution } from "./history/unlock-solution.ts";

export { type LocatedPack, locatePack, sourceOf } from "./packs/locate-pack.ts";
export { isOwnPack } from "./packs/own-pack.ts";
export { addPackRecord, readPackRecords, removePackRecord } from "./packs/pack-records.ts";
export { resolvePacks } from "./packs/resolve-packs.ts";
export { warnIfReadOnly, warnOfUnreadableWork } from "./check-workspace.ts";
