import {
  parseMessage,
  printPhrases,
  readBoard,
  writtenPolicy,
} from "../../../../graders/designs/index.ts";
import { firstFieldOf } from "../state/graded-parts.ts";

interface Change {
  readonly lines: readonly { readonly text: string; readonly isRemoved: boolean }[];
  /** The first new phrase, if the change only rewords steps. */
  readonly phrase: { readonly step: string; readonly text: string } | undefined;
}

/** One thing that a design states, in the board's words. */
interface Statement {
  /** The ID of a step's request. */
  readonly request?: string;
  readonly place: string;
  readonly text: string;
}

/** The difference between two sheets, in boxes, steps and tables. */
export function changeLines(before: string, after: string): Change {
  const [old, now] = [statementsIn(before), statementsIn(after)];
  const [removed, added] = [without(old, now), without(now, old)];
  // A change of order adds and removes nothing, so show the steps that have moved.
  if (removed.length + added.length === 0) {
    removed.push(...old.filter((it, at) => !isSame(it, now[at])));
    added.push(...now.filter((it, at) => !isSame(it, old[at])));
  }
  const [first] = added;
  const isReworded =
    first?.request !== undefined &&
    added.length === removed.length &&
    added.every(
      (it, at) =>
        it.request !== undefined &&
        it.place === removed[at]?.place &&
        removed.every(({ text }) => text !== it.text),
    );
  return {
    phrase: isReworded
      ? { step: `“${removed[0]?.text || first.place}”`, text: first.text }
      : undefined,
    lines: [...removed, ...added].map(({ place, text }, at) => ({
      text: [place, text].filter(Boolean).join(": "),
      isRemoved: at < removed.length,
    })),
  };
}

function statementsIn(sheet: string): Statement[] {
  const { table, diagrams } = readBoard(sheet);
  const statements: Statement[] = [];
  for (const { row } of table) {
    if (row === undefined) continue;
    const cells = [
      row.kind,
      row.machines && `${row.machines} machines`,
      row.shards && `${row.shards} shards`,
      row.copies && `${row.copies} replicas`,
      row["shard key"] && `partitioned by ${row["shard key"]}`,
      row.regions && `regions: ${row.regions}`,
    ];
    statements.push({ place: `Box ${row.box}`, text: cells.filter(Boolean).join(", ") });
  }
  for (const { id, steps } of diagrams)
    for (const { from, to, text, frames, arrow, isReply } of steps) {
      const remarks = [...frames.map(({ label }) => label), ...(arrow === "open" ? ["async"] : [])];
      const place = `${from} → ${to}${remarks.length > 0 ? ` (${remarks.join(", ")})` : ""}`;
      statements.push({
        request: id,
        place,
        text: isReply ? "response" : printPhrases(parseMessage(text).parts),
      });
    }
  for (const part of ["dataModel", "api"] as const)
    for (const text of firstFieldOf(sheet, part)?.raw.split("\n") ?? [])
      statements.push({ place: "", text });
  const policy = writtenPolicy(sheet);
  return policy === "" ? statements : [...statements, { place: "Policy", text: policy }];
}

function without(statements: readonly Statement[], others: readonly Statement[]): Statement[] {
  const left = [...statements];
  for (const other of others) {
    const at = left.findIndex((it) => isSame(it, other));
    if (at !== -1) left.splice(at, 1);
  }
  return left;
}

function isSame(a: Statement, b: Statement | undefined): boolean {
  return a.place === b?.place && a.text === b.text && a.request === b.request;
}
