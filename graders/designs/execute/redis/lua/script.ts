import { parse, type Statement } from "luaparse";
import { CannotRun } from "../../values/value.ts";
import { blame, check } from "../check.ts";
import { parseInteger } from "../commands/arguments.ts";
import type { Result } from "../commands/command.ts";
import type { Keyspace } from "../keyspace.ts";
import { compileBlock } from "./compile-block.ts";
import { tableOf, toResult } from "./lua-value.ts";

const MAX_SOURCE_LENGTH = 5_000;
/** The most statements and arguments in one run. A lock takes about 10, and a token bucket about 60. */
const MAX_STEPS = 5_000;

/** The command `EVAL`. */
export function runScript(
  keyspace: Keyspace,
  source: string,
  keyCount: string,
  ...args: string[]
): Result {
  const count = parseInteger(keyCount);
  check(count >= 0 && count <= args.length);
  const slots = [tableOf(args.slice(0, count)), tableOf(args.slice(count))];
  const exit = compileScript(source)({ keyspace, slots, stepsLeft: MAX_STEPS });
  return blame("return", () => toResult(typeof exit === "object" ? exit.returned : undefined));
}

/** The first part of a Lua script that kata cannot run, as code. Undefined if it can run the script. */
export function unsupportedInScript(source: string): string | undefined {
  try {
    compileScript(source);
    return undefined;
  } catch (error) {
    if (error instanceof CannotRun) return error.message;
    throw error;
  }
}

function compileScript(source: string): ReturnType<typeof compileBlock> {
  return compileBlock(parseScript(source), { source, names: ["KEYS", "ARGV"] });
}

/** @throws CannotRun with the line that is not Lua */
function parseScript(source: string): Statement[] {
  if (source.length > MAX_SOURCE_LENGTH) throw new CannotRun("EVAL");
  try {
    return parse(source, { luaVersion: "5.1", encodingMode: "pseudo-latin1", ranges: true }).body;
  } catch (error) {
    const line = error instanceof Error && "line" in error ? Number(error.line) : 1;
    throw new CannotRun(source.split("\n")[line - 1]?.trim() || "EVAL");
  }
}
