/** Patterns in words, and scripts of events, for `complex-event-processing`. */
import { arg, scripts } from "kata/harness";
import type {
  Condition,
  PatternStep,
} from "../../../katas/streaming/complex-event-processing/stub.ts";

export interface Setup {
  /** Such as "A, then higher B unless C". */
  readonly pattern: string;
  readonly withinMs: number;
  readonly after?: "all" | "skip-past";
  /** How long the events of key "b" take to arrive. */
  readonly lagOfB?: number;
}

export const PLAIN = [
  "A, then B",
  "A, then A, then B",
  "A",
  "A, then A",
  "A, then B, then A, then C",
];
export const COMPARING = [
  "higher A, then higher A",
  "A, then same B",
  "A, then higher A, then same B",
  "A, then same B, then C",
];
export const FORBIDDING = [
  "A, then B unless C",
  "A, then B unless A",
  "A, then B unless same B",
  "A, then B, then A unless C",
  "A, then B unless C, then A",
];

export function stepsOf(pattern: string): PatternStep[] {
  return pattern.split(", then ").map((text) => {
    const [where, unless] = text.split(" unless ").map(conditionOf);
    return { where: where!, ...(unless && { unless }) };
  });
}

function conditionOf(text: string): Condition {
  const [type, comparison] = text.split(" ").reverse();
  return (event, taken) => {
    if (event.type !== type) return false;
    if (comparison === undefined) return true;
    if (comparison === "same") return event.value === taken.at(-1)!.value;
    return taken.every(({ value }) => event.value > value);
  };
}

export const mixed = scripts<Setup>({
  setup: {
    pattern: [...PLAIN, ...COMPARING, ...FORBIDDING],
    withinMs: arg.integer(0, 1e12, [10, 3, 30]),
    after: arg.optional(["skip-past", "all"] as const),
    lagOfB: arg.optional([20]),
  },
  writes: { push: [1, arg.key(["a", "b"]), arg.each(["A", "B", "C"]), arg.oneOf([1, 2, 3], [0])] },
  gapsMs: [0, 1, 1, 2, 3],
  maxSteps: 40,
  historySteps: 400,
  maxSize: 300,
});
