/** Scripts for `leaderboard`. Few players and few scores make ties common. */
import { arg, awkward, call, type Script, scripts, type Step, verbatim } from "kata/harness";
import { SeededRandom } from "kata/kit";

const MAX_SCORE = 1e12;
const player = arg.key(Array.from("fbdaec"), ["B", "10", "9", "é"]);
const length = arg.integer(0, 1e9, [10, 1, 2]);

/** Both ends of the range, where score and arrival no longer fit in one number. */
const extremeScript: Script<object, Step> = {
  setup: {},
  steps: [
    call("set", "c", MAX_SCORE),
    call("set", "d", -MAX_SCORE),
    call("set", "b", MAX_SCORE - 1),
    call("set", "a", -MAX_SCORE),
    call("top", 10),
    call("add", "b", 1),
    call("add", "d", 2 * MAX_SCORE),
    call("top", 10),
    call("add", "c", -2 * MAX_SCORE),
    call("around", "a", 1),
  ],
};

/** The same read on both sides of each kind of change, which shows a stale cache. */
const repeatedReads = [call("rank", "b"), call("top", 2), call("around", "b", 1)].flatMap((read) =>
  [
    call("remove", "c"),
    call("remove", "b"),
    call("add", "a", 5),
    call("set", "c", 0),
    call("set", "d", 9),
  ].map((change) => ({
    setup: {},
    steps: [...["a", "b", "c"].map((name, i) => call("set", name, i)), read, change, read],
  })),
);

/** Each pair has the same 32-bit hash: in Java's `hashCode`, in FNV-1a and in djb2. */
const COLLIDING = ["Aa", "BB", "costarring", "liquid", "hetairas", "mentioner"];
const collidingNames = {
  setup: {},
  steps: [...COLLIDING.map((name) => call("add", name, 1)), call("top", 10)],
};

export const mixed = scripts<object>({
  writes: {
    set: [
      6,
      player,
      arg.wide(arg.value([1, 2, 0, -1, 10, 9], [2 ** 32, -(2 ** 32)]), awkward.count(-1e10, 1e10)),
    ],
    add: [4, player, arg.oneOf([1, -1, 0, 8], [2 ** 31])],
    remove: [2, player],
  },
  reads: { rank: [2, player], top: [2, length], around: [2, player, length], size: 1 },
  historySteps: 120,
  // The property launch-day has the large board.
  maxSize: 40,
  depth: 2,
  stories: [extremeScript, collidingNames, ...repeatedReads],
});

export const ties = mixed.with({
  writes: { set: [6, player, [1, 2]], add: [2, player, [0, 1, -1]], remove: [0] },
  // -0 is the same score as 0.
  stories: [
    {
      setup: {},
      steps: [call("set", "a", 0), call("set", "b", -0), call("set", "a", -0), call("top", 2)],
    },
  ],
});

const lengths = [0, 1, 2, 3, 5, 6, 1e9];
export const lists = mixed
  .only("set")
  .with({ reads: { top: [2, lengths], around: [5, player, lengths] } });

/** Like `call`, whose formatting is slow for thousands of steps. */
function quick(method: string, ...args: unknown[]): Step {
  return { ...verbatim(`${method}(${JSON.stringify(args).slice(1, -1)})`), method, args };
}

/** A board grows to `size` players, changes and empties, so that blocks split and trees rotate. */
export function season(size: number, distinctScores: number, seed: number): Step[] {
  const random = new SeededRandom(seed);
  const steps: Step[] = [];
  const anyone = (): string => `p${random.below(size)}`;
  const score = (): number => MAX_SCORE - random.below(distinctScores);
  const phase = (change: (i: number) => Step): void => {
    for (let i = 0; i < size; i += 1) {
      steps.push(change(i));
      if (i % (size / 4) === 0) steps.push(call("rank", anyone()), call("around", anyone(), 3));
    }
    steps.push(call("size"), call("top", size), call("around", anyone(), size / 4));
  };
  phase((i) => quick("set", `p${i}`, score()));
  phase(() => quick("set", anyone(), score()));
  phase((i) => quick("remove", `p${i}`));
  return [...steps, call("add", "p0", 1), call("top", 10)];
}
