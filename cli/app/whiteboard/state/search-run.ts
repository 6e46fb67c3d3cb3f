import {
  type BlockedRun,
  blockedRunsOf,
  readSheet,
  searchTrials,
  type Trials,
} from "../../../../graders/designs/index.ts";
import type { Run } from "./run-sheet.ts";
import type { Whiteboard } from "./whiteboard.ts";

/* Searches for the failures that the board's design survives. The results are cached for each grading run. */

const blockedByRun = new WeakMap<Run, readonly BlockedRun[]>();
const trialsByRun = new WeakMap<Run, Trials>();

/** The races, retries and crashes that the design survives. */
export function blockedRunsOn({ run, subject, sheet }: Whiteboard): readonly BlockedRun[] {
  const verdict = run?.report.design;
  if (!run || !verdict) return [];
  const runs =
    blockedByRun.get(run) ?? blockedRunsOf(subject, readSheet(sheet.text).worksheet, verdict);
  blockedByRun.set(run, runs);
  return runs;
}

/**
 * The trials that show why each challenge passed. They take several more grading runs, so call this only for
 * display.
 */
export function trialsOn(whiteboard: Whiteboard): Trials {
  const { run, subject, sheet } = whiteboard;
  const verdict = run?.report.design;
  if (!run || !verdict) return new Map();
  const trials =
    trialsByRun.get(run) ??
    searchTrials(subject, readSheet(sheet.text).worksheet, verdict, blockedRunsOn(whiteboard));
  trialsByRun.set(run, trials);
  return trials;
}
