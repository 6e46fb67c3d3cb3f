import type { DeclaredName, Setup, Start } from "../../model/listing.ts";
import type { Assignment } from "../../model/statement.ts";
import type { NumberedLine } from "../../text/numbered-line.ts";
import { tidyText } from "../reader/tokenize.ts";
import { parseRedis } from "../redis/parse-redis.ts";
import { parseSql } from "../sql/parse-sql.ts";
import { printExpr } from "../sql/print-expr.ts";
import { parseValue } from "../checks/parse-check.ts";

const NAME = String.raw`[\p{L}_][\p{L}\p{N}_]*`;
const LET = new RegExp(String.raw`^let (?::|(${NAME})\.)(${NAME}) ?= ?(.+)$`, "iu");
const ROW = new RegExp(String.raw`^(${NAME}) ?\((.*)\)$`, "u");

/** Reads a worksheet's `let` and `start:` lines. */
export function readSetup(lines: readonly NumberedLine[]): Setup {
  const names: DeclaredName[] = [];
  const starts: Start[] = [];
  const unreadLines: number[] = [];
  for (const { line, text } of lines) {
    const plain = tidyText(text.replace(/^[\s>*`-]+|[\s`]+$/g, "").replaceAll(/\\(?=[_*])/g, ""));
    const [, table, name, value = ""] = LET.exec(plain) ?? [];
    const start = name === undefined ? readStart(plain.replace(/^start: ?/i, ""), line) : undefined;
    if (name !== undefined)
      names.push({
        line,
        name,
        value: /^(?:a )?new id$/i.test(value) ? "new id" : parseValue(value),
        ...(table && { table }),
      });
    else if (start === undefined) unreadLines.push(line);
    else starts.push(start);
  }
  return { names, starts, unreadLines };
}

function readStart(text: string, line: number): Start | undefined {
  const [, table, values] = ROW.exec(text) ?? [];
  if (table === undefined) {
    const command = parseRedis(text);
    return command?.kind === "access" ? { line, command } : undefined;
  }
  const update = parseSql(`UPDATE t SET ${values}`);
  if (update?.kind !== "access" || update.condition !== undefined) return undefined;
  return { line, table, values: update.set };
}

export function printStart(table: string, values: readonly Assignment[]): string {
  const pairs = values.map(({ column, value }) => `${column} = ${printExpr(value)}`);
  return `start: ${table}(${pairs.join(", ")})`;
}
