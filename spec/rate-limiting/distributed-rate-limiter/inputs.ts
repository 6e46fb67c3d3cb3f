/** Generates bursts of requests, and the delays and failures of their store calls. */
import fc from "fast-check";
import { picks } from "kata/harness/async";
import type { PlannedRequest, Burst, Scenario, Setup } from "./driver.ts";
import type { Fate } from "./store.ts";

const setups: fc.Arbitrary<Setup> = fc.record({
  limit: fc.oneof(
    { weight: 20, arbitrary: fc.integer({ min: 1, max: 6 }) },
    { weight: 1, arbitrary: fc.constantFrom(0, 1_000_000) },
  ),
  windowMs: fc.oneof(
    { weight: 20, arbitrary: fc.constantFrom(10, 100) },
    { weight: 1, arbitrary: fc.constantFrom(1, 1_000_000_000) },
  ),
  onStoreError: fc.constantFrom("deny", "allow"),
});

/** Most calls are instant. `slow` ones take up to a quarter window each way, `stalls` up to three. */
export function fates(weights: {
  slow?: number;
  stalls?: number;
  fails?: number;
}): fc.Arbitrary<Fate[]> {
  const { slow = 0, stalls = 0, fails = 0 } = weights;
  const quarters = fc.constantFrom(0, 0.1, 0.25);
  const halves = fc.constantFrom(0, 0, 0, 0.5, 1, 1, 1.5, 2, 3);
  const fate: fc.Arbitrary<Fate> = fc.oneof(
    { weight: 10, arbitrary: fc.constant({}) },
    { weight: slow, arbitrary: fc.record({ requestDelay: quarters, replyDelay: quarters }) },
    { weight: stalls, arbitrary: fc.record({ requestDelay: halves, replyDelay: halves }) },
    {
      weight: fails,
      arbitrary: fc.record({
        fails: fc.constantFrom("before its effect" as const, "after its effect" as const),
      }),
    },
  );
  return fc.array(fate, { maxLength: 30, size: "max" });
}

interface Traffic {
  readonly bursts?: number;
  readonly nodes?: number;
  /** Most requests in a burst. */
  readonly size?: number;
  readonly keys?: fc.Arbitrary<readonly string[]>;
  readonly maxCost?: number;
  /** When a request of a burst may come, in windows. */
  readonly after?: readonly number[];
  readonly windowsLater?: readonly number[];
  /** Begins or ends each burst with a request for all that is left. */
  readonly takesRest?: "first" | "last";
  readonly fates?: fc.Arbitrary<Fate[]>;
}

/** Bursts of requests, each spread round-robin over the nodes. */
export function scenarios({
  bursts = 3,
  nodes = 9,
  size = 5,
  keys = fc.constantFrom(["a"], ["a", "b"]),
  maxCost = 3,
  after = [0, 0, 0, 0.25],
  windowsLater = [0, 0, 1, 2],
  takesRest,
  fates = fc.constant([]),
}: Traffic): fc.Arbitrary<Scenario> {
  const request = fc.record({
    who: fc.nat(3),
    cost: fc.oneof(
      { weight: 3, arbitrary: fc.constant(1) },
      { weight: 3, arbitrary: fc.integer({ min: 1, max: maxCost }) },
      { weight: 1, arbitrary: fc.integer({ min: 4, max: 8 }) },
    ),
    after: fc.constantFrom(...after),
  });
  const burst = fc.record({
    windowsLater: fc.constantFrom(...windowsLater),
    first: fc.nat(3),
    asked: fc.array(request, { minLength: 1, maxLength: size, size: "max" }),
  });
  return fc
    .record({
      setup: setups,
      names: keys,
      crowds: fc.array(burst, { minLength: 1, maxLength: bursts, size: "max" }),
      fates,
      // Requests that come one at a time have nothing to interleave with.
      picks: size === 1 ? fc.constant([]) : picks(),
    })
    .map(({ setup, names, crowds, fates, picks }) => ({
      setup,
      bursts: crowds.flatMap(({ windowsLater, first, asked }): Burst[] => {
        const requests = asked.map(({ who, cost, after }, i): PlannedRequest => {
          return {
            cost,
            after,
            node: (first + i + 1) % nodes,
            key: names[who % names.length] ?? "a",
          };
        });
        const rest: PlannedRequest = { node: first % nodes, key: names[0] ?? "a", cost: "rest" };
        if (takesRest === "first") return [{ windowsLater, requests: [rest, ...requests] }];
        return [
          { windowsLater, requests },
          ...(takesRest === "last" ? [{ requests: [rest] }] : []),
        ];
      }),
      fates,
      picks,
    }));
}

/** Two keys that a careless counter name would merge. */
export const alike = fc.constantFrom(["a", "A"], ["a", " a"], ["1", "11"], ["", "a"]);

const LONG_KEYS = ["a", "b"].map((end) => "x".repeat(300) + end);
const SEPARATORS = [":", "_", "-", ".", "/", "|", "#", " ", "", "::", "%3A", "\\:"];

export const similarKeys = eachOnce(["a", "A", " a", "a ", "", "é", ...LONG_KEYS]);
export const oddKeys = eachOnce(
  [
    ...SEPARATORS.map((separator) => `a${separator}b`),
    ["a", "a:0", "0:a", "a\u0000", "\ud800", "\ud801", "é", "e\u0301", "constructor", "__proto__"],
  ].flat(),
);

/** With a limit of 1, each of the keys must be allowed once. */
function eachOnce(keys: readonly string[]): Scenario {
  return {
    setup: { limit: 1, windowMs: 100, onStoreError: "deny" },
    bursts: [{ requests: keys.map((key, node) => ({ node, key, cost: 1 })) }],
  };
}
