/** Scripts of calls that suit every rate limiter with a `tryAcquire`. */
import fc from "fast-check";
import {
  arg,
  callsAt,
  type LimiterCall,
  type LimiterMoves,
  limiterScripts,
  neighbors,
  type Script,
  type ScriptOptions,
  type Scripts,
  scripts,
  similarKeyCalls,
} from "kata/harness";

type Calls<Setup> = Script<Setup, LimiterCall>;
/** `crowd` is the number of other keys that call just before the last step. */
export type Crowded<Setup> = Calls<Setup> & { readonly crowd: number };

export interface LimiterInputs<Setup> {
  /** Allows each key one call in about a second. */
  readonly strict: Setup;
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

export function limiterInputs<Setup>(
  moves: LimiterMoves<Setup>,
  strict: Setup,
): LimiterInputs<Setup> {
  const short = limiterScripts(moves, { ...PLAIN, longest: 10 });
  const callBy = (key: string, at: number): LimiterCall => ({ at, tryAcquire: [key] });
  const odd = [...similarKeyCalls, callBy("constructor", 0), callBy("__proto__", 0)];
  const alike = ["", "a", ...neighbors("a")].map((key) => callBy(key, 0));
  // The call for "b" moves the time for "a" too.
  const back = [...callsAt(0), callBy("b", 5_000), ...callsAt(10), callBy("b", 10)];
  return {
    strict,
    plain: limiterScripts(moves, PLAIN),
    short,
    crowded: fc.tuple(short, fc.nat(3)).map(([script, crowd]) => ({ ...script, crowd })),
    backward: limiterScripts(moves, { ...PLAIN, stepsBack: true }),
    oddKeys: limiterScripts(moves, { ...PLAIN, hostileKeys: true }),
    examples: {
      // Many other keys must not evict one that is at its limit.
      crowded: [{ setup: strict, steps: callsAt(0, 500), crowd: 300 }],
      backward: [{ setup: strict, steps: [...back, ...callsAt(5_000, 5_001)] }],
      oddKeys: [odd, alike].map((calls) => ({ setup: strict, steps: [...calls, ...calls] })),
    },
  };
}

/** Calls in the last milliseconds that a clock may show. */
export const lastCalls = callsAt(...[9, 9, 8, 8, 5, 2, 1, 0].map((ms) => 1e15 - ms));

/** Scripts with a sweep: the ends of each option's range, huge costs, and months of uptime. */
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
    // The crowd of `keyCases` is larger, and its answers are checked.
    maxSize: 300,
    depth: 4,
  });
}

/** How a key uses up its allowance, and for how long a limiter must remember that. */
export interface Spending {
  readonly spanMs: number;
  readonly costs: readonly (number | undefined)[];
}

/**
 * One key after another spends all that it may, and comes back shortly before that is forgotten.
 * Whenever a limiter frees idle keys, it is the worst moment for one of them.
 */
export function comebacks<Setup>(
  setups: fc.Arbitrary<Setup>,
  spending: (setup: Setup) => Spending,
): fc.Arbitrary<Calls<Setup>> {
  return fc
    .tuple(setups, fc.constantFrom(1, 1, 0.9, 0.6), range(1, 40))
    .map(([setup, share, keys]) => {
      const { spanMs, costs } = spending(setup);
      const awayMs = Math.max(0, Math.floor(share * spanMs) - 1);
      const visits = Array.from({ length: keys }, (_, i) => {
        const firstMs = Math.floor((1.25 * i * spanMs) / keys);
        return [firstMs, firstMs + awayMs].flatMap((at) =>
          costs.map((cost): LimiterCall => ({
            at,
            tryAcquire: cost === undefined ? [`k${i}`] : [`k${i}`, cost],
          })),
        );
      });
      return { setup, steps: visits.flat().sort((a, b) => a.at - b.at) };
    });
}
