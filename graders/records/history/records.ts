import type { Context } from "../../model/context.ts";
import { instantOf } from "../../model/instant.ts";
import { findWorkspace } from "../workspace.ts";
import { readHistory } from "./history-file.ts";
import { skimLine, type HistoryLine } from "./history-line.ts";
import { type KataStanding, type KataRecord, kataRecord } from "./kata-record.ts";

export interface Records<Part = KataRecord> {
  /** Every kata in the history, most recently started first. */
  readonly all: readonly Part[];
  /** An empty record for a kata that is not in the history. */
  of(slug: string): Part;
}

/** Keyed by the lines of `readHistory`, which are the same array until the file changes. */
const known = new WeakMap<readonly HistoryLine[], Records>();

/** Reads the records of the current workspace. */
export function readRecords(ctx: Pick<Context, "cwd" | "stderr">): Records {
  return knownRecordsOf(readHistory(ctx, findWorkspace(ctx.cwd)));
}

/** A faster `readRecords`, for commands that need only the standings. */
export function skimRecords(ctx: Pick<Context, "cwd" | "stderr">): Records<KataStanding> {
  return knownRecordsOf(readHistory(ctx, findWorkspace(ctx.cwd), skimLine));
}

function knownRecordsOf(lines: readonly HistoryLine[]): Records {
  const records = known.get(lines) ?? recordsOf(lines);
  known.set(lines, records);
  return records;
}

export function recordsOf(lines: readonly HistoryLine[]): Records {
  const katas = new Map<string, { lines: HistoryLine[]; startIndex: number }>();
  lines.forEach((line, index) => {
    const entry = katas.get(line.kata) ?? { lines: [], startIndex: -1 };
    katas.set(line.kata, entry);
    entry.lines.push(line);
    if (line.event === "started" || (!line.event && entry.startIndex < 0)) entry.startIndex = index;
  });
  const all = [...katas]
    .sort(([, a], [, b]) => b.startIndex - a.startIndex)
    .map(([kata, entry]) => kataRecord(kata, entry.lines));
  const bySlug = new Map(all.map((record) => [record.kata, record]));
  return { all, of: (slug) => bySlug.get(slug) ?? kataRecord(slug, []) };
}

/** Every mock interview, oldest first. */
export function mocksOf({ all }: Records<KataStanding>): KataRecord["mocks"] {
  return all
    .flatMap(({ mocks }) => mocks)
    .toSorted((a, b) => Number(instantOf(a.at)) - Number(instantOf(b.at)));
}
