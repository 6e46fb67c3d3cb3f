/** Scripts of calls for `least-connections`. */
import fc from "fast-check";
import { arg, call, scripts, type Script, type Step } from "kata/harness";
import { backendId, backendLists, LETTERS } from "../pools/backend-ids.ts";

export interface Setup {
  /** The weights of the backends that are added first, in order. */
  readonly backends: Readonly<Record<string, number>>;
}

const id = backendId(3);
/** The variable that holds a lease. */
const lease = ["x", "y", "z"];
const acquire = call("acquire", "x");
const acquires = (count: number): Step[] => Array<Step>(count).fill(acquire);
const twelve = (weightAt: (index: number) => number): Setup["backends"] =>
  Object.fromEntries(LETTERS.map((letter, i) => [letter, weightAt(i)]));

/** In a heap, the node that fills a removed one's slot may have to move up or down. */
const removals = LETTERS.flatMap((leaver) =>
  [0, 1, 5, 14].map((before): Script<Setup, Step> => ({
    setup: { backends: twelve((i) => 1 + (i % 3)) },
    steps: [...acquires(before), call("remove", leaver), ...acquires(14)],
  })),
);

export const mixed = scripts<Setup>({
  setup: { backends: [{ a: 1, b: 2 }, {}, { a: 1 }, { b: 1, a: 1 }, { a: 3, b: 1, c: 2 }] },
  writes: {
    add: [2, id, arg.optional(arg.integer(1, 1_000, [2, 1, 3]))],
    acquire: [7, lease],
    release: [6, lease],
    remove: [1, id],
  },
  reads: { active: [2, id], size: 1 },
  stories: [
    // 1/9 and 5/45 are equal, but differ in the last bit when 1/45 is rounded first.
    ...[[], [call("release", "y"), acquire]].map((again) => ({
      setup: { backends: { a: 9, b: 45 } },
      steps: [call("acquire", "y"), ...acquires(5), ...again, acquire],
    })),
    { setup: { backends: { a: 999, b: 1_000 } }, steps: acquires(4) },
    {
      setup: { backends: twelve(() => 1) },
      steps: [acquire, call("remove", "b"), ...acquires(4), call("remove", "e"), ...acquires(6)],
    },
    ...removals,
  ],
});

/** Enough backends for a heap of four levels. */
export const crowded = mixed.with({
  setup: { backends: [twelve(() => 1), twelve((i) => 1 + (i % 3))] },
  writes: { add: [1, backendId(12)], remove: [1, backendId(12)] },
  maxSteps: 80,
});

export const rejoining = mixed.with({
  writes: { add: [4, backendId(2)], remove: [3, backendId(2)] },
  stories: [
    // "b" was chosen last, but wins the tie once it has rejoined.
    {
      setup: { backends: { a: 1, b: 1 } },
      steps: [
        acquire,
        call("release", "x"),
        acquire,
        call("release", "x"),
        call("remove", "b"),
        call("add", "b"),
        acquire,
      ],
    },
    {
      setup: { backends: { a: 1 } },
      steps: [
        acquire,
        call("remove", "a"),
        call("add", "a"),
        call("acquire", "y"),
        call("release", "x"),
        call("active", "a"),
      ],
    },
  ],
});

/** Up to 8 backends as `[id, weight]`. */
export const members: fc.Arbitrary<(readonly [string, number])[]> = fc
  .tuple(
    backendLists(1, 8),
    fc.array(fc.constantFrom(1, 2, 3, 5, 9, 45, 1_000), { minLength: 8, maxLength: 8 }),
  )
  .map(([ids, weights]) => ids.map((each, i) => [each, weights[i]!] as const));
