/* A teacher's submissions: intake, roster, similarity and the gradebook. */

export { abbreviateList } from "./abbreviate-list.ts";
export { type ClassState, type Identity, type Rules, type SimilarPair } from "./class-state.ts";
export { gradeTasks } from "./grade-tasks.ts";
export { markedText } from "./sheets/marked-text.ts";
export { commonState, mergeShards, shardsIn } from "./merge-shards.ts";
export {
  planClass,
  seedOfClass,
  type SheetTask,
  submissionFingerprint,
  type Task,
} from "./plan-class.ts";
export { finalReport, finalSheetGrade, ResultsFolder } from "./results-folder.ts";

export { type Item, itemsOf } from "./gradebook/class-items.ts";
export {
  gradebookOf,
  isExcused,
  isOpen,
  type Mark,
  type StudentMarks,
} from "./gradebook/gradebook.ts";
export { type KataSummary, summarize } from "./gradebook/kata-summary.ts";

export { LATE_IN_CANVAS } from "./intake/platform-names.ts";
export { readSubmissions, type Submission, type Submissions } from "./intake/read-submissions.ts";

export { readPoints } from "./roster/canvas-assignments.ts";
export { readRoster } from "./roster/read-roster.ts";
export { hasZone, readTime, toIso } from "./roster/read-time.ts";
export { isWrittenIn, localZone } from "./roster/time-zone.ts";

export { type ClassDesign, classDesign } from "./sheets/class-design.ts";
export { earlierRuns, earlierTasksAfter } from "./sheets/earlier-grades.ts";
export { gradeSheets } from "./sheets/grade-sheets.ts";
export { SHEET_PARTS, type SheetFeedback, type SheetGrade } from "./sheets/sheet-grade.ts";

export { likeness, shapesIgnoring } from "./similar/likeness.ts";
export { openDisputes } from "./sheets/sheet-challenges.ts";
