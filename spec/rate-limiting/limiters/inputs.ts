/** Scripts of calls that suit every rate limiter with a `tryAcquire`. */
import fc from "fast-check";
import {
  arg,
  callsAt,
  type LimiterCall,
  type LimiterMoves,
  limiterScripts,
  type Script,
  type ScriptOptions,
  type Scripts,
  scripts,
  similarKeyCalls,
} from "kata/harness";

type Calls<Setup> = Script<Setup, LimiterCall>;
/** `crowd` is the number of other keys that call just before the last step. */
export type Crowded<Setup> = Calls<Setup> & { readonly crowd: number };

interface LimiterInputs<Setup> {
  /** Ordinary keys, and a clock that moves forward. */
  readonly plain: fc.Arbitrary<Calls<Setup>>;
  /** For laws that replay a script once for each denied call. */
  readonly short: fc.Arbitrary<Calls<Setup>>;
  readonly crowded: fc.Arbitrary<Crowded<Setup>>;
  readonly backward: fc.Arbitrary<Calls<Setup>>;
  readonly oddKeys: fc.Arbitrary<Calls<Setup>>;
  /** Handwritten scripts for the last three. */
  readonly examples: {
    readonly crowded: Crowded<Setup>[];
    readonly backward: Calls<Setup>[];
    readonly oddKeys: Calls<Setup>[];
  };
}

export const PLAIN = { stepsBack: false, hostileKeys: false };

export function range(min: number, max: number): fc.Arbitrary<number> {
  return fc.integer({ min, max });
}

/** @param strict a setup that allows each key one call in about a second */
export function limiterInputs<Setup>(
  moves: LimiterMoves<Setup>,
  strict: Setup,
): LimiterInputs<Setup> {
  const short = limiterScripts(moves, { ...PLAIN, longest: 10 });
  const callBy = (key: string, at: number): LimiterCall => ({ at, tryAcquire: [key] });
  const odd = [...similarKeyCalls, callBy("constructor", 0), callBy("__proto__", 0)];
  // The call for "b" moves the time for "a" too.
  const back = [...callsAt(0), callBy("b", 5_000), ...callsAt(10), callBy("b", 10)];
  return {
    plain: limiterScripts(moves, PLAIN),
    short,
    crowded: fc.tuple(short, fc.nat(3)).map(([script, crowd]) => ({ ...script, crowd })),
    backward: limiterScripts(moves, { ...PLAIN, stepsBack: true }),
    oddKeys: limiterScripts(moves, { ...PLAIN, hostileKeys: true }),
    examples: {
      // Many other keys must not evict one that is at its limit.
      crowded: [{ setup: strict, steps: callsAt(0, 500), crowd: 20_000 }],
      backward: [{ setup: strict, steps: [...back, ...callsAt(5_000, 5_001)] }],
      oddKeys: [{ setup: strict, steps: [...odd, ...odd] }],
    },
  };
}

/** Calls in the last milliseconds that a clock may show. */
export const lastCalls = callsAt(...[9, 9, 8, 8, 5, 2, 1, 0].map((ms) => 1e15 - ms));

/** Scripts with a sweep: the ends of each option's range, huge costs, `""`, and months of uptime. */
export function edgeScripts<Setup extends object>(
  setup: NonNullable<ScriptOptions<Setup>["setup"]>,
  { hasCost = true } = {},
): Scripts<Setup> {
  const key = arg.key(["a", "b"]);
  const cost = arg.optional(arg.integer(1, Infinity, [2, 3, 400_000]));
  return scripts<Setup>({
    setup,
    writes: { tryAcquire: hasCost ? [4, key, cost] : [4, key] },
    reads: { tryAcquire: [1, key] },
    gapsMs: [0, 0, 0, 1, 2, 7, 8],
    historySteps: 600,
    // The crowd of `limiterInputs` is larger, and its answers are checked.
    maxSize: 300,
    depth: 4,
  });
}
