import { check } from "../check.ts";
import type { Pair } from "../keyspace.ts";

/** Redis has 64 bits. kata stops at the 53 that a number holds exactly. */
export function parseInteger(text: string | undefined): number {
  check(Number.isSafeInteger(Number(text)) && String(Number(text)) === text);
  return Number(text);
}

export function addIntegers(a: string | undefined, b: string): number {
  return parseInteger(String(parseInteger(a ?? "0") + parseInteger(b)));
}

export const DECIMAL = /^[+-]?(\d+(\.\d*)?|\.\d+)(e[+-]?\d+)?$/i;

/** The shortest text that reads back as the same number, as Redis prints it since 7.2. */
export function printDouble(number: number): string {
  check(!Number.isNaN(number));
  return String(number).replace("Infinity", "inf");
}

export function parsePairs(args: readonly string[]): Pair[] {
  check(args.length > 0 && args.length % 2 === 0);
  return args.flatMap((name, at) => (at % 2 === 0 ? [[name, args[at + 1] ?? ""] as const] : []));
}

/**
 * Parses options in any case and order. `known` has each option with the number of values that follow it.
 * The result has each option that is given, with its values.
 */
export function parseOptions(
  args: readonly string[],
  known: Readonly<Record<string, number>>,
): ReadonlyMap<string, readonly string[]> {
  const options = new Map<string, string[]>();
  const rest = [...args];
  while (rest.length > 0) {
    const name = rest.shift()?.toUpperCase() ?? "";
    const count = known[name];
    check(count !== undefined && count <= rest.length);
    options.set(name, rest.splice(0, count));
  }
  return options;
}

/** The one of `names` that is given, if any. They exclude each other. */
export function oneOf<Name extends string>(
  options: ReadonlyMap<string, unknown>,
  ...names: Name[]
): Name | undefined {
  const given = names.filter((name) => options.has(name));
  check(given.length <= 1);
  return given[0];
}

/** The items from `start` to `stop`, with both. A negative index counts from the end. */
export function range<T>(items: readonly T[], start: string, stop: string): T[] {
  const last = parseInteger(stop);
  return items.slice(parseInteger(start), last === -1 ? undefined : last + 1);
}
