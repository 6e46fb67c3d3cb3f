import type { AppCheck } from "../../model/statement.ts";
import { findName } from "../../text/names.ts";
import { checksAtEnd } from "../checks/parse-check.ts";
import { phraseAt } from "./match-phrase.ts";
import type { ParseState } from "./parse-state.ts";

/**
 * Marks a check in the application as read, as in `GET hold:{seatId}, and stop unless result = :userId`. It runs after
 * its statement, so it is no condition of that statement. A phrase such as "and stop if no row changed" and a test in
 * free text are left to the other readers.
 */
export function readCheck(statement: ParseState, verb: string, columns: readonly string[]): void {
  for (const found of checksAtEnd(statement.text)) {
    const [start, end] = [statement.endOfText(found.start), statement.endOfText(found.end)];
    const phrase = phraseAt(statement.tokens, start + Number(statement.is(start, ",")), verb);
    if (phrase?.end === end || !isStated(found.check, columns)) continue;
    statement.read(start, end);
    const text = statement.text.slice(found.start, found.end);
    statement.check = `${statement.check ?? ""}${text}`.replace(/^[ ,]+/, "");
    if (verb !== "read" && endsWithoutRow(found.check))
      statement.attributes.set("onConflict", "stop");
  }
}

/** A lone word is a test only if it is a column. "And retry if timeout" is about the call. */
function isStated(check: AppCheck, columns: readonly string[]): boolean {
  const test = "when" in check ? check.when?.expr : undefined;
  if (test?.kind === "column") return findName(columns, test.name) !== undefined;
  return test?.kind !== "unknown";
}

/** Whether a check keeps a request from going on after a write that changed no row, as `retry if rows = 0` does. */
function endsWithoutRow(check: AppCheck): boolean {
  if (!("when" in check) || check.when?.expr.kind !== "op") return false;
  const { op, args } = check.when.expr;
  const [left, right] = args;
  if (left?.kind !== "column" || left.name !== "rows") return false;
  const isZero = right?.kind === "const" && right.value === 0;
  const holdsForNone = isZero ? ["=", "<=", ">="] : ["!=", "<", "<="];
  return holdsForNone.includes(op) !== (check.isNegated === true);
}
