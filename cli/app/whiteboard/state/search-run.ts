import {
  type BlockedRun,
  blockedRunsOf,
  readSheet,
  searchTrials,
  type Trials,
} from "../../../../graders/designs/index.ts";
import type { Run } from "./run-sheet.ts";
import type { Whiteboard } from "./whiteboard.ts";

/* Searches what the board's design withstands, at most once for each grade. */

const blockedByRun = new WeakMap<Run, readonly BlockedRun[]>();
const trialsByRun = new WeakMap<Run, Trials>();

/** The races, retries and crashes that the design survives. */
export function blockedRunsOn({ run, subject, sheet }: Whiteboard): readonly BlockedRun[] {
  const verdict = run?.report.design;
  if (subject === undefined || !run || !verdict) return [];
  const runs =
    blockedByRun.get(run) ?? blockedRunsOf(subject, readSheet(sheet.text).worksheet, verdict);
  blockedByRun.set(run, runs);
  return runs;
}

/** What the design's passes rest on. That costs several more grades, so call it only to show a result. */
export function trialsOn(whiteboard: Whiteboard): Trials {
  const { run, subject, sheet } = whiteboard;
  const verdict = run?.report.design;
  if (subject === undefined || !run || !verdict) return new Map();
  const trials =
    trialsByRun.get(run) ??
    searchTrials(subject, readSheet(sheet.text).worksheet, verdict, blockedRunsOn(whiteboard));
  trialsByRun.set(run, trials);
  return trials;
}
