import {
  isAnswerLine,
  stepMessage,
  printPhrases,
  readBoard,
  writtenPolicy,
} from "../../../../graders/designs/index.ts";
import { firstFieldOf } from "../state/graded-parts.ts";

interface Change {
  readonly lines: readonly {
    readonly text: string;
    readonly isRemoved: boolean;
    readonly request: string | undefined;
  }[];
  /** The new phrase, if the change only rewords one step. */
  readonly phrase:
    { readonly line: number; readonly step: string; readonly text: string } | undefined;
}

/** One thing that a design states, in the board's words. */
interface Statement {
  /** The ID of a step's request. */
  readonly request?: string;
  readonly line?: number;
  /** Whether phrases say all that a step states. */
  readonly isTypable?: boolean;
  /** Whether a step has no words of its own, so that only its arrow identifies it. */
  readonly isBare?: boolean;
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
  const [[was], [first]] = [removed, added];
  const isReworded =
    removed.length + added.length === 2 &&
    first?.place === was?.place &&
    first?.request === was?.request &&
    first?.isTypable === true;
  return {
    phrase:
      isReworded && was?.line
        ? { line: was.line, step: `“${was.isBare ? was.place : was.text}”`, text: first.text }
        : undefined,
    lines: [...removed, ...added].map(({ place, text, request }, at) => ({
      request,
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
      row["shard key"] && `partition key: ${row["shard key"]}`,
      row.regions && `regions: ${row.regions}`,
    ];
    statements.push({ place: `Box ${row.box}`, text: cells.filter(Boolean).join(", ") });
  }
  for (const { id, steps } of diagrams)
    for (const step of steps) {
      const { from, to, frames, arrow, isReply, line } = step;
      const remarks = [
        ...frames.map(({ label }) => label.replace("[] ", "")).filter(Boolean),
        ...(arrow === "open" ? ["async"] : []),
      ];
      const place = `${from} → ${to}${remarks.length > 0 ? ` (${remarks.join(", ")})` : ""}`;
      const { parts, comment } = stepMessage(step);
      const phrased = parts.map(({ words, pairs = [] }) => ({
        words,
        pairs: pairs.filter(hasPhrase),
      }));
      const isTypable = !printPhrases(parts).includes("[");
      const label = isTypable
        ? printPhrases(parts)
        : [printPhrases(phrased).replace("[]", ""), comment].filter(Boolean).join(": ");
      statements.push({
        request: id,
        line,
        place,
        isTypable: isTypable && !isReply,
        isBare: !parts[0]?.words,
        text: isReply && !parts[0]?.pairs?.length ? "response" : label,
      });
    }
  for (const part of ["dataModel", "api"] as const)
    for (const text of firstFieldOf(sheet, part)?.raw.split("\n") ?? [])
      if (text !== "" && !isAnswerLine(text)) statements.push({ place: "", text });
  const policy = writtenPolicy(sheet);
  return policy === "" ? statements : [...statements, { place: "Policy", text: policy }];
}

function hasPhrase(pair: readonly [string, string]): boolean {
  return !printPhrases([{ words: "call", pairs: [pair] }]).includes("[");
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
