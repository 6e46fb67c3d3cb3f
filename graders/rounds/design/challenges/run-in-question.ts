import type { Replay } from "../../../designs/execute/replay/replay.ts";
import { blockedRunsOf } from "../../../designs/advice/blocked-runs.ts";
import { replaysOf } from "../../../designs/advice/replays.ts";
import type { AgendaEntry } from "../../../designs/advice/agenda/agenda.ts";
import { scenarioRunsOf } from "../../../designs/judge/verdict/scenario-runs.ts";
import type { Run } from "../../../designs/model/run.ts";
import { parseWorksheet } from "../../../designs/syntax/document/parse-worksheet.ts";
import type { OpenEntry } from "./open-entry.ts";

/** Cache for `runInQuestion`, which the terminal polls. An entry is reused until the worksheet changes. */
const known = new WeakMap<AgendaEntry, Run | Replay | undefined>();

/** The run or the replay of the open item's failure or, once the challenge passes, of the failure that the design prevents. */
export function runInQuestion({
  design: { subject, text, report },
  entry,
  item,
}: OpenEntry): Run | Replay | undefined {
  if (entry === undefined) return undefined;
  if (known.has(entry)) return known.get(entry);
  const sheet = parseWorksheet(text);
  const { rule, line } = item?.failure?.finding ?? {};
  const [executed] =
    entry.state === "passed" || rule === "scenario-fails"
      ? scenarioRunsOf(subject, sheet, entry.id)
      : [];
  const run =
    executed ??
    (entry.state === "passed"
      ? blockedRunsOf(subject, sheet, report.design).find(({ challenge }) => challenge === entry.id)
      : replaysOf(subject, sheet, report.design).find(
          ({ finding }) => finding.rule === rule && finding.line === line,
        ));
  known.set(entry, run);
  return run;
}
