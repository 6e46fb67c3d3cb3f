import {
  type BlockedRun,
  type FindingReplay,
  type Run,
  statementOf,
} from "../../../graders/designs/index.ts";
import { withoutControls } from "../../../graders/model/index.ts";
import { isPlain } from "../text/marks.ts";
import { wrap } from "../text/wrap.ts";
import { replayList, replayTable } from "./replay-lines.ts";
import { runId } from "./run-id.ts";
import { runLines } from "./run-lines.ts";

/** An executed run, or an example from the general rules. */
type Shown = Run | FindingReplay | BlockedRun;

/** Maximum runs to show in full. Further runs get one line each. */
const MAX_IN_FULL = 3;

/** What `--replay` prints: the executed runs, the examples that break a design, and then those that it blocks. */
export function replaysText(runs: readonly Shown[], width: number, isOverview: boolean): string {
  const paragraph = (text: string): string => wrap(withoutControls(text), width, "", "  ");
  if (runs.length === 0)
    return `${paragraph(`kata has no race, retry or crash to replay ${isOverview ? "in this design" : "there. To list all runs, use --replay all"}.`)}\n`;
  const layOut = isPlain() ? replayList : replayTable;
  const shown = runs.slice(0, isOverview && runs.length > MAX_IN_FULL ? 0 : MAX_IN_FULL);
  const blocks = shown.map((run) =>
    "order" in run
      ? [paragraph(summaryOf(run)), ...runLines(run, width)]
      : [paragraph(placeOf(run)), ...layOut(run, width)],
  );
  const listed = runs.slice(shown.length);
  const handle = listed.some((run) => "order" in run) ? "its ID or its line" : "its line";
  if (listed.length > 0)
    blocks.push(listed.map(summaryOf).map(paragraph), [
      paragraph(`To see a run, give --replay ${handle}.`),
    ]);
  return `${blocks.map((lines) => lines.join("\n")).join("\n\n")}\n`;
}

function placeOf(run: FindingReplay | BlockedRun): string {
  const line = "blockedAt" in run ? run.line : run.finding.line;
  return `Line ${line}${run.challenge === undefined ? "" : ` (${run.challenge})`}`;
}

function summaryOf(run: Shown): string {
  if ("order" in run) {
    const outcome = run.got === undefined ? "" : ` Expected: ${run.expected}. Got: ${run.got}.`;
    return `${runId(run)} ${run.wrong ? "fails" : "passes"}: ${run.story}${outcome}`;
  }
  if (!("blockedAt" in run)) return `${placeOf(run)}, breaks: ${statementOf(run.end)}`;
  return `${placeOf(run)}, blocked: ${statementOf(run.steps[run.blockedAt] ?? run.end)}`;
}
