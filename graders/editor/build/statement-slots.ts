import type { PROVIDER_ACTIONS } from "../../designs/model/run.ts";
import type { BoardStep } from "../../designs/syntax/board/read-board.ts";
import { argumentsOf } from "../../designs/syntax/redis/redis-arguments.ts";
import type { ReadPart } from "../../designs/syntax/reader/reading.ts";
import { isAccess } from "../../designs/syntax/reader/verb-table.ts";
import { parseSql } from "../../designs/syntax/sql/parse-sql.ts";
import { inLowercase } from "../../designs/syntax/writer/print-values.ts";
import { assignmentsIn, testsIn } from "../../designs/syntax/writer/with-values.ts";
import {
  type Comparison,
  comparisonOf,
  readTests,
  type Test,
} from "../../designs/syntax/writer/written-tests.ts";
import { codeOf, RESULT_NAME } from "../edit/step-words.ts";

/** What the editor's slots show of a read, a write or a delete, in the statement's own text. */
export interface StatementSlots {
  readonly set: readonly Comparison[];
  /** The tests that its condition joins by "and". */
  readonly where: readonly Test[];
  /** The tests of the check that follows it. */
  readonly check: readonly Test[];
  readonly checkAction: string;
  /** A Redis command's name and arguments. */
  readonly command: readonly string[] | undefined;
}

export const CHECK_ACTIONS: Readonly<Record<string, string>> = {
  "stop if": "Refuses the request if the test is true",
  "stop unless": "Goes on only if the test is true",
  "retry if": "Starts the request again if the test is true",
  "retry unless": "Starts the request again until the test is true",
};

export const ACTION_MEANINGS: Readonly<Record<(typeof PROVIDER_ACTIONS)[number], string>> = {
  authorize: "Reserves the money, and takes none yet",
  capture: "Takes the money that is reserved",
  charge: "Takes the money at once",
  void: "Releases the money that is reserved",
  refund: "Pays back the money that was taken",
};

export function slotsOf(step: Pick<BoardStep, "text">, part: ReadPart): StatementSlots {
  // A key may be missing, and `result != :userId` is not true for a missing one.
  const usual =
    part.statement?.kind === "access" && part.statement.command ? "stop unless" : "stop if";
  const [, action = usual, test = ""] = /^\w+ (\w+ \w+) (.+)/.exec(part.check ?? "") ?? [];
  const check = { check: readTests(test), checkAction: action.toLowerCase() };
  const empty = { set: [], where: [], command: undefined, ...check };
  const { statement, verb } = part;
  if (statement?.kind !== "access" || !isAccess(verb)) return empty;
  const code = codeOf(step, part);
  if (statement.command !== undefined)
    return { ...empty, command: argumentsOf((code ?? "").replace(RESULT_NAME, "")) };
  if (code !== undefined && hasOwnCode(part, code))
    return { ...empty, set: assignmentsIn(code), where: testsIn(code) };
  return {
    ...empty,
    set: statement.set.flatMap(({ column, value }) =>
      column === "" ? [] : comparisonOf(column, "=", inLowercase(value)),
    ),
    where: statement.condition ? readTests(inLowercase(statement.condition.expr)) : [],
  };
}

/** Whether SQL has all values of its statement. Words or brackets after it can add more: `…, only if n > 0`. */
export function hasOwnCode({ statement }: ReadPart, code: string): boolean {
  if (statement?.kind !== "access" || statement.language !== "sql") return false;
  const parsed = parseSql(code.replace(RESULT_NAME, ""));
  return (
    parsed?.kind !== "access" ||
    parsed.table !== statement.table ||
    (parsed.set.length === statement.set.length &&
      parsed.condition?.text === statement.condition?.text)
  );
}
