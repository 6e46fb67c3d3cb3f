import { nodesOf } from "../../model/expressions.ts";
import type { CodePiece } from "../../model/run.ts";
import type { Expr } from "../../model/statement.ts";
import { printExpr } from "../../syntax/sql/print-expr.ts";
import { mapExpr } from "../compile/map-expressions.ts";
import { binder } from "../scenarios/bind.ts";
import { Undecided } from "../scenarios/undecided.ts";
import type { Process } from "../scenarios/world.ts";
import { evaluate, type Scope } from "../values/evaluate.ts";
import { CannotRun, printValue, type Value } from "../values/value.ts";

/** What a step's names and columns stand for. */
export interface Moment {
  readonly process: Pick<Process, "given" | "read">;
  readonly scope: Scope;
  readonly rowIndex?: number | undefined;
}

/** Stands for a value while an expression is printed. No user's text has this private-use character in a name. */
const MARK = /\{\u{E000}(\d+)\}/u;

export function text(words: string): CodePiece {
  return { kind: "text", text: words };
}

/** Undefined if the expression cannot be evaluated by itself, as a subquery cannot. */
export function valueAt(expr: Expr, { process, scope, rowIndex }: Moment): Value | undefined {
  try {
    return evaluate(mapExpr(expr, binder(process, rowIndex)), scope);
  } catch (error) {
    if (error instanceof CannotRun || error instanceof Undecided) return undefined;
    throw error;
  }
}

/**
 * Prints an expression with values in the place of its names and of the clock.
 * @param withColumns whether columns are replaced too, as in `'held' = 'free'`
 */
export function withValues(expr: Expr, moment: Moment, withColumns = false): CodePiece[] {
  const values: string[] = [];
  const mark = (printed: string): Expr => ({
    kind: "param",
    name: `\u{E000}${values.push(printed) - 1}`,
  });
  const marked = mapExpr(expr, (it, place) => {
    const list = place.isListItem === true ? binder(moment.process)(it, place) : undefined;
    if (list?.kind === "op")
      return mark(
        [...new Set(list.args.map((item) => printValue(valueAt(item, moment) ?? null)))].join(", "),
      );
    const kinds = new Set(nodesOf(it).map(({ kind }) => kind));
    const isVariable = kinds.has("param") || kinds.has("now") || kinds.has("column");
    const isTest = it.kind === "op" && !/^(?:[-+*/%]|\|\|)$/.test(it.op);
    const hasColumn = kinds.has("column") && (!withColumns || place.queries.length > 0);
    const value = isVariable && !isTest && !hasColumn ? valueAt(it, moment) : undefined;
    return value === undefined ? undefined : mark(printValue(value));
  });
  return printExpr(marked)
    .split(MARK)
    .flatMap((piece, at): CodePiece[] => {
      if (at % 2 === 1) return [{ kind: "value", text: values[Number(piece)] ?? "" }];
      return piece === "" ? [] : [text(piece)];
    });
}

export function joined(parts: readonly (readonly CodePiece[])[], separator: string): CodePiece[] {
  return parts.flatMap((it, at) => (at === 0 ? it : [text(separator), ...it]));
}
