import { outlineOf } from "../reader/find-code.ts";

/* A condition or a list of assignments as a tree of its own text, so that an edit changes only what the user picked. */

/** A comparison or an assignment. Its column is empty if it has another form, as `NOT EXISTS (…)` has. */
export interface Comparison {
  readonly text: string;
  readonly column: string;
  /** In lowercase. `<>` is `!=`. */
  readonly operator: string;
  readonly value: string;
}

export interface TestGroup {
  readonly joint: "and" | "or";
  readonly tests: readonly Test[];
}

export type Test = Comparison | TestGroup;

const COMPARISON =
  /^([\p{L}_"][\p{L}\p{M}\p{N}_."]*) ?(<=|>=|<>|!=|==?|<|>|(?<= )(?:is not|is|not in|in)\b) ?(.+)$/iu;
/** Matches the parts of a condition whose `AND` joins no tests. */
const UNSPLIT = /\bbetween .*? and |\bcase .*? end\b/gi;

export function readComparison(text: string): Comparison {
  const [, column = "", sign = "", value = ""] = COMPARISON.exec(text) ?? [];
  const operator = sign.toLowerCase().replace("<>", "!=").replace("==", "=");
  return { text, column, operator, value };
}

export function comparisonOf(column: string, operator: string, value: string): Comparison {
  return { text: `${column} ${operator} ${value}`, column, operator, value };
}

/** The tests that a condition joins by "and". */
export function readTests(condition: string): readonly Test[] {
  if (condition === "") return [];
  const test = readTest(condition);
  return "joint" in test && test.joint === "and" ? test.tests : [test];
}

function readTest(text: string): Test {
  for (const joint of ["or", "and"] as const) {
    const items = splitOutside(text, new RegExp(`(?<=[ )])${joint}(?=[ (])`, "gi"));
    if (items.length > 1) return { joint, tests: items.map(readTest) };
  }
  const isEnclosed = /^\(_+\)$/.test(outlineOf(text)) && !/^\( ?select\b/i.test(text);
  return isEnclosed ? readTest(text.slice(1, -1).trim()) : readComparison(text);
}

/** Splits a text at each separator that is outside quotes and parentheses. */
export function splitOutside(text: string, separator: RegExp): string[] {
  const outline = outlineOf(text).replace(UNSPLIT, (it) => "_".repeat(it.length));
  const cuts = [...outline.matchAll(separator)];
  const starts = [0, ...cuts.map((it) => it.index + it[0].length)];
  return starts.map((start, at) => text.slice(start, cuts[at]?.index).trim()).filter(Boolean);
}

export function comparisonsIn(tests: readonly Test[]): Comparison[] {
  return tests.flatMap((it) => ("joint" in it ? comparisonsIn(it.tests) : it));
}

/** Replaces one comparison, or removes it if `next` is undefined. */
export function withTest(tests: readonly Test[], old: Comparison, next: Test | undefined): Test[] {
  return tests.flatMap((it) => {
    if (!("joint" in it)) return it === old ? (next ?? []) : it;
    const left = withTest(it.tests, old, next);
    return left.length > 1 ? { ...it, tests: left } : left;
  });
}

/** Joins tests by "and", with parentheses around each group of another kind. */
export function printTests(tests: readonly Test[], isInCapitals = false): string {
  const print = (test: Test, outer: string | undefined): string => {
    if (!("joint" in test)) return test.text;
    const joint = isInCapitals ? test.joint.toUpperCase() : test.joint;
    const text = test.tests.map((it) => print(it, test.joint)).join(` ${joint} `);
    return outer === undefined || outer === test.joint ? text : `(${text})`;
  };
  const [only, other] = tests;
  return print(only && !other ? only : { joint: "and", tests }, undefined);
}
