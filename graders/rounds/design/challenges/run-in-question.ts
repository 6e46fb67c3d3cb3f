import type { Replay } from "../../../designs/replay/replay.ts";
import { blockedRunsOf } from "../../../designs/review/advice/blocked-runs.ts";
import { replaysOf } from "../../../designs/review/advice/replays.ts";
import type { AgendaEntry } from "../../../designs/review/agenda/agenda.ts";
import { parseWorksheet } from "../../../designs/sheet/document/parse-worksheet.ts";
import type { OpenEntry } from "./open-entry.ts";

/** Cache for `runInQuestion`, which the terminal polls. An entry is reused until the worksheet changes. */
const known = new WeakMap<AgendaEntry, Replay | undefined>();

/** The replay of the open item's failure or, once the challenge passes, of the failure that the design prevents. */
export function runInQuestion({
  design: { subject, text, report },
  entry,
  item,
}: OpenEntry): Replay | undefined {
  if (entry === undefined) return undefined;
  if (known.has(entry)) return known.get(entry);
  const sheet = parseWorksheet(text);
  const { rule, line } = item?.failure?.finding ?? {};
  const run =
    entry.state === "passed"
      ? blockedRunsOf(subject, sheet, report.design).find(({ challenge }) => challenge === entry.id)
      : replaysOf(subject, sheet, report.design).find(
          ({ finding }) => finding.rule === rule && finding.line === line,
        );
  known.set(entry, run);
  return run;
}
