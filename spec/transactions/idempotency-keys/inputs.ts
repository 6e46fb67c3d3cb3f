/** Scenarios for `idempotency-keys`: random ones, and those that chance would rarely bring. */
import fc from "fast-check";
import { awkward, inSwarm } from "kata/harness";
import type { Request, Scenario } from "./scenario.ts";

interface Mix {
  /** Between two arrivals. */
  readonly gapsMs: readonly number[];
  readonly takesMs: readonly number[];
  readonly work?: readonly Request["work"][];
  readonly keys?: readonly string[];
  readonly fingerprints?: readonly string[];
}

/** Claims last 100 ms, and outcomes 1,000 ms, except in swarm runs. */
export function scenarios(
  mix: Mix,
  more: Partial<Record<keyof Scenario, fc.Arbitrary<unknown>>> = {},
): fc.Arbitrary<Scenario> {
  const request = fc.record({
    gapMs: fc.constantFrom(...mix.gapsMs),
    server: fc.constantFrom("A", "B"),
    key: fc.constantFrom(...(mix.keys ?? ["k"])),
    fingerprint: fc.constantFrom(...(mix.fingerprints ?? ["pay $5"])),
    takesMs: fc.constantFrom(...mix.takesMs),
    work: fc.constantFrom(...(mix.work ?? ["succeeds"])),
  });
  const requests = fc.array(request, { minLength: 1, maxLength: 6, size: "max" }).map((drawn) => {
    let atMs = -drawn[0]!.gapMs;
    return drawn.map(({ gapMs, ...rest }) => ({
      atMs: (atMs += gapMs),
      ...rest,
      ...(rest.work === "throws at once" && { takesMs: 0 }),
    }));
  });
  const round = fc.record({
    ttlMs: fc.constant(1_000),
    lockMs: fc.constant(100),
    requests,
    ...more,
  }) as fc.Arbitrary<Scenario>;
  return inSwarm(
    round,
    fc
      .tuple(round, awkward.count(1, 1e7), fc.constantFrom(1_000, 100, 20), awkward.similarKeys())
      .map(([drawn, scale, ttlMs, names]) => varied({ ...drawn, ttlMs }, scale, names)),
  );
}

/** The same scenario in slow motion, and with other fingerprints. */
function varied(scenario: Scenario, scale: number, fingerprints: readonly string[]): Scenario {
  const distinct = [...new Set(scenario.requests.map((it) => it.fingerprint))];
  const requests = scenario.requests.map((it) => ({
    ...it,
    atMs: scale * it.atMs,
    takesMs: scale * it.takesMs,
    fingerprint: fingerprints[distinct.indexOf(it.fingerprint)]!,
  }));
  return { ...scenario, ttlMs: scale * scenario.ttlMs, lockMs: scale * scenario.lockMs, requests };
}

const usual = {
  server: "A",
  key: "k",
  fingerprint: "pay $5",
  takesMs: 0,
  work: "succeeds",
} as const;
const story = (
  requests: Partial<Request>[],
  more: Partial<Scenario> = {},
): fc.Arbitrary<Scenario> =>
  fc.constant({
    ttlMs: 1_000,
    lockMs: 100,
    requests: requests.map((it) => ({ atMs: 0, ...usual, ...it })),
    ...more,
  });
const at = (...times: number[]): Partial<Request>[] => times.map((atMs) => ({ atMs, server: "B" }));

export const REPLAYS = [
  story([{ takesMs: 10 }, ...at(1_009, 1_010)]),
  story([{ work: "returns null" }, ...at(1)]),
  story([
    { work: "returns 0", fingerprint: "" },
    { atMs: 1, fingerprint: "" },
  ]),
  story(
    Array.from({ length: 330 }, (_, i) => ({ atMs: i, key: `k${i % 310}` })),
    { lockMs: 1 },
  ),
];

/** Two calls for an expired key take turns at the store, until one of them runs ahead. */
export const RACES = Array.from({ length: 8 }, (_, i) =>
  story([{}, { atMs: 2_000, takesMs: 10 }, { atMs: 2_000, takesMs: 10, server: "B" }], {
    picks: Array.from({ length: 30 }, (_pick, n) => (n < 5 + i ? 0 : 1)),
  }),
);

export const TAKEOVERS = [
  story([{ takesMs: 5e10 }, ...at(1e10 - 1, 1e10, 2e10 - 1, 2e10)], { ttlMs: 1e10, lockMs: 1e10 }),
  // A late owner ends either way, with no successor, a running one or a finished one.
  ...(["succeeds", "fails retryably"] as const).flatMap((work) =>
    [[], [{ atMs: 100, takesMs: 90 }], at(100)].map((rival) =>
      story([{ takesMs: 150, work }, ...rival, ...at(160, 300)]),
    ),
  ),
  // Only another request tells an old claim from a free key.
  ...(["succeeds", "fails", "fails retryably"] as const).map((work) =>
    story([
      { takesMs: 150, work },
      { atMs: 120, fingerprint: "pay $9" },
      { atMs: 160, fingerprint: "pay $9" },
    ]),
  ),
];

/** An error is kept exactly as long as a result. */
export const KEPT_ERRORS = [1_000, 1e10].map((ttlMs) =>
  story([{ takesMs: 10, work: "fails" }, ...at(ttlMs + 9, ttlMs + 10)], { ttlMs }),
);

export const NAMED_ERROR = story([{ work: "fails with a CardError" }, ...at(1)]);

/** The result cannot be stored, and a retry follows. Designs differ in which call stores it. */
export const LOST_RESULTS = [2, 3].map((call) =>
  story([{ takesMs: 10 }, { atMs: 20, takesMs: 10, server: "B" }], {
    storeFault: { call, rejects: "before its effect" },
  }),
);
