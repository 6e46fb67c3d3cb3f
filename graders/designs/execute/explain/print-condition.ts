import { nodesOf } from "../../model/expressions.ts";
import type { CodePiece } from "../../model/run.ts";
import type { Expr } from "../../model/statement.ts";
import { printExpr } from "../../syntax/sql/print-expr.ts";
import { truthOf } from "../values/evaluate.ts";
import { joined, type Moment, text, valueAt, withValues } from "./print-values.ts";

/** What is known about why a step is wrong. */
export interface Blame {
  /** The columns of the write that it overwrote. A test of other columns could not have noticed that write. */
  readonly contested?: readonly string[] | undefined;
}

/** Prints a condition with each comparison as it is written, with its values, and with its result. */
export function printCondition(
  expr: Expr,
  moment: Moment,
  deciding: Expr | undefined,
  isNested = false,
): CodePiece[] {
  const parts = partsOf(expr);
  if (parts !== undefined && expr.kind === "op") {
    const pieces = joined(
      parts.map((it) => printCondition(it, moment, deciding, true)),
      ` ${expr.op.toUpperCase()} `,
    );
    return isNested ? [text("("), ...pieces, text(")")] : pieces;
  }
  const value = valueAt(expr, moment);
  if (value === undefined) return withValues(expr, moment);
  const truth = truthOf(value);
  const values = withValues(expr, moment, true).map((it) => it.text);
  return [
    {
      kind: "comparison",
      text: printExpr(expr),
      values: values.join(""),
      result: truth === null ? "unknown" : truth ? "true" : "false",
      ...(expr === deciding && { isDeciding: true }),
    },
  ];
}

/**
 * The comparison that gave a condition its result. If several did, one with the clock is the likeliest mistake, and
 * after that the last.
 */
export function decidingComparison(
  expr: Expr,
  moment: Moment,
  { contested }: Blame,
): Expr | undefined {
  const isTrue = (it: Expr): boolean => truthOf(valueAt(it, moment) ?? null) === true;
  const supportOf = (it: Expr): Expr[] => {
    const parts = partsOf(it);
    return parts === undefined
      ? [it]
      : parts.filter((part) => isTrue(part) === isTrue(it)).flatMap(supportOf);
  };
  const support = supportOf(expr);
  const seesRival = (it: Expr): boolean =>
    contested === undefined ||
    nodesOf(it).some((node) => node.kind === "column" && contested.includes(node.name));
  return (
    support.findLast((it) => nodesOf(it).some(({ kind }) => kind === "now")) ??
    support.findLast(seesRival)
  );
}

function partsOf(expr: Expr): readonly Expr[] | undefined {
  return expr.kind === "op" && (expr.op === "and" || expr.op === "or") ? expr.args : undefined;
}
