/** Random scenarios: crashes and restarts on a network that always delivers within `maxDelay`. */
import fc from "fast-check";
import {
  arbScenario,
  FOREVER,
  scenario,
  type Fault,
  type PlannedOp,
  type Scenario,
  type ScenarioSpec,
} from "kata/harness";
import type * as Stub from "../../../katas/consensus/leader-election/stub.ts";

type Scenarios<Setup> = fc.Arbitrary<Scenario<Stub.Request, Setup>>;

const request = { type: "leader" as const };

/** Delays are random, constant, or always at the limit. */
const DELAYS = [
  { base: [0, 20], jitter: [0, 20] },
  { base: [0, 40], jitter: 0 },
  { base: 40, jitter: 0 },
] as const;

function clusters<Setup = null>(
  time: { length: number; settle?: number },
  spec: Omit<ScenarioSpec<Stub.Request, Setup>, "profile">,
): Scenarios<Setup> {
  const reliable = { like: "weather", drop: 0, dup: 0, crash: 0, settle: 0, ...time } as const;
  return fc.oneof(
    ...DELAYS.map((delay) => arbScenario({ ...spec, profile: { ...reliable, ...delay } })),
  );
}

/** Queries every node at the end, so silent nodes get checked too. */
function finalRequests(endsAt: number): PlannedOp<Stub.Request>[] {
  const ask = (node: number): PlannedOp<Stub.Request> => {
    return { at: endsAt - 20, client: node, node, req: { type: "leader" } };
  };
  return Array.from({ length: 7 }, (_, node) => ask(node));
}

interface Crashes {
  /** Bit i makes the ith crash permanent. */
  readonly permanent: number;
}

/** Up to 8 crashes, then enough time to settle. */
function crashing(
  ops: NonNullable<ScenarioSpec<Stub.Request, Crashes>["ops"]>,
): Scenarios<Crashes> {
  return clusters<Crashes>(
    { length: 4_000, settle: 1_000 },
    {
      nodes: [3, 2, 4, 5, 7],
      ops,
      faults: ["crashOn", "crash"],
      maxDown: (nodes) => nodes - 1,
      setup: fc.record({ permanent: fc.nat(255) }),
    },
  ).map((drawn) => ({ ...drawn, faults: drawn.faults.map(asCrash(drawn.setup)) }));
}

const asCrash =
  (setup: Crashes | undefined) =>
  (fault: Fault, i: number): Fault => {
    if (fault.kind !== "crash" && fault.kind !== "crashOn") return fault;
    const isPermanent = (((setup?.permanent ?? 0) >> i) & 1) === 1;
    const forMs = isPermanent ? FOREVER : Math.min(fault.for, 500);
    if (fault.kind === "crashOn") return { ...fault, for: forMs };
    return { ...fault, for: forMs, at: fault.at >> 1 };
  };

interface Return {
  readonly at: number;
  readonly forMs: number;
  /** Crashes again after this many messages. */
  readonly nth: number;
  readonly againForMs: number;
}

/** The highest node restarts twice: at a random time, and in the middle of sending. */
export const returning: Scenarios<Return> = clusters<Return>(
  { length: 4_000 },
  {
    nodes: [3, 2, 4, 7],
    ops: fc.constant(finalRequests(4_000)),
    maxDown: 1,
    setup: fc.record({
      at: fc.integer({ min: 1, max: 1_500 }),
      forMs: fc.integer({ min: 1, max: 1_000 }),
      nth: fc.nat(60),
      againForMs: fc.integer({ min: 1, max: 400 }),
    }),
  },
).map((drawn) => {
  const { at, forMs, nth, againForMs } = drawn.setup!;
  const highest = drawn.nodes - 1;
  return scenario(drawn)
    .crash(highest, { at, forMs })
    .crashOn(highest, "send", { nth, forMs: againForMs });
});

/** Asks a node just after it has come back, too. */
function askAfterBoots(
  drawn: Scenario<Stub.Request, Crashes | Return>,
): Scenario<Stub.Request, Crashes | Return> {
  return drawn.faults.reduce((asked, fault) => {
    if (fault.kind !== "crash" || fault.for < 0) return asked;
    const backAt = fault.at + fault.for;
    return asked.requests(backAt + 5, fault.node, [request, request, request], { everyMs: 40 });
  }, scenario(drawn));
}

const SIZES = [3, 1, 2, 4, 5, 6, 7];

export const coldStarts = clusters(
  { length: 2_000 },
  { nodes: SIZES, ops: fc.constant(finalRequests(2_000)) },
);

export const crashes = crashing(fc.constant(finalRequests(5_000)));

export const rareCrashes = clusters(
  { length: 20_000 },
  { nodes: [3, 1, 5, 7], faults: ["crash"], maxFaults: 2 },
);

export const requestsDuringCrashes = fc.oneof(
  crashing({ request: fc.constant(request), min: 12, max: 12, clients: 6, within: 4_800 }).map(
    askAfterBoots,
  ),
  returning.map(askAfterBoots),
);

export const healthy = clusters({ length: 11_000 }, { nodes: SIZES });
