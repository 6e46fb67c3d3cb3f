import {
  type BlockedRun,
  blockedRunsOf,
  readSheet,
  searchTrials,
  type Trials,
} from "../../../../graders/designs/index.ts";
import type { Run } from "./run-sheet.ts";
import type { Whiteboard } from "./whiteboard.ts";

/** What a graded design withstands. */
interface Search {
  readonly blockedRuns: readonly BlockedRun[];
  readonly trials: Trials;
}

const searches = new WeakMap<Run, Search>();

/** Searches the board's design once for each grade. That costs several grades, so call it only to show a result. */
export function searchRun({ run, subject, sheet }: Whiteboard): Search {
  const verdict = run?.report.design;
  if (subject === undefined || !run || !verdict) return { blockedRuns: [], trials: new Map() };
  const known = searches.get(run);
  if (known !== undefined) return known;
  const { worksheet } = readSheet(sheet.text);
  const blockedRuns = blockedRunsOf(subject, worksheet, verdict);
  const search = { blockedRuns, trials: searchTrials(subject, worksheet, verdict, blockedRuns) };
  searches.set(run, search);
  return search;
}
