/** Timelines in which calls of the cache and of the store overlap, and the words to write more by hand. */
import { arg, call, type Script, type Step } from "kata/harness";
import { event, timelines } from "kata/harness/async";
import type { Setup } from "./cache.ts";

export type Story = Script<Setup, Step>;

const key = arg.key(["a", "b", "a", "c"], ["e"]);
const port = { weight: 3, answersLate: true };

export const races = timelines<Setup>({
  setup: { capacity: [1, 2] },
  writes: { set: [5, key, arg.newNumber()] },
  reads: { get: [4, key] },
  ports: { read: port, write: port },
  races: ["same tick", "on answer"],
});

export const get = (name: string): Step => call("get", name);
/** `story` gives it a value. */
export const set = (name: string): Step => call("set", name);

/** What the oldest running read or write does. */
export const [read, write] = [movesOf("read"), movesOf("write")];
/** The same for the newest. */
export const [lastRead, lastWrite] = [movesOf("read", -1), movesOf("write", -1)];

function movesOf(name: string, pick = 0): Record<"takesEffect" | "resolves" | "rejects", Step> {
  return {
    takesEffect: event.takeEffect(name, pick),
    resolves: event.resolve(name, pick),
    rejects: event.reject(name, pick),
  };
}

/** Numbers the sets, and ends with a get of each key. */
export function story(capacity: number, ...steps: Step[]): Story {
  let sets = 0;
  const numbered = steps.map((step) =>
    step.method === "set" ? call("set", step.args[0], (sets += 1)) : step,
  );
  const calls = steps.filter(({ method }) => method === "get" || method === "set");
  const keys = new Set(calls.map(({ args }) => args[0] as string));
  const ending = [...keys].flatMap((name) => [event.finishAll, get(name)]);
  return { setup: { capacity }, steps: [...numbered, ...ending] };
}
