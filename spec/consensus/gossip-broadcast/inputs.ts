/** Random scenarios, each tuned to stress one property. */
import fc from "fast-check";
import {
  arbScenario,
  scenario,
  type PlannedOp,
  type Scenario,
  type ScenarioSpec,
} from "kata/harness";
import type * as Stub from "../../../katas/consensus/gossip-broadcast/stub.ts";
import { TOPOLOGIES, type Topology } from "./topologies.ts";

type GossipScenario = Scenario<Stub.Request, Topology>;

/** When faults end. */
export const HEAL_MS = 2_000;
/** When every value must be everywhere. */
export const SPREAD_MS = HEAL_MS + 20_000;
/** When all nodes are up, but no neighbor can have resent a forgotten value yet. */
export const ALONE_MS = HEAL_MS + 1;
export const LIMITS = { events: 20_000, pending: 1_500, atOnce: 1_000 };

const STORM = {
  like: "weather",
  length: HEAL_MS,
  settle: SPREAD_MS - HEAL_MS + 200,
  crash: [0, 60],
  down: [1, 600],
} as const;

const value = fc.oneof(
  fc.integer({ min: -12, max: 120 }),
  // Numbers that differ above their 32nd bit only.
  fc.integer({ min: -2, max: 2 }).map((high) => 7 + high * 2 ** 32),
  fc.maxSafeInteger(),
);

/** Distinct values, broadcast before the faults end. */
function broadcasts(max: number): fc.Arbitrary<PlannedOp<Stub.Request>[]> {
  const op = fc.record({
    at: fc.nat(HEAL_MS - 200),
    client: fc.nat(4),
    node: fc.nat(8),
    value,
  });
  return fc
    .uniqueArray(op, { minLength: 1, maxLength: max, selector: (drawn) => drawn.value })
    .map((drawn) =>
      drawn.map(({ value: number, ...rest }) => {
        return { ...rest, req: { type: "broadcast" as const, value: number } };
      }),
    );
}

function reads(): fc.Arbitrary<PlannedOp<Stub.Request>[]> {
  const op = fc.record({
    at: fc.nat(HEAL_MS),
    client: fc.integer({ min: 5, max: 6 }),
    node: fc.nat(8),
    req: fc.constant({ type: "read" as const }),
  });
  return fc.array(op, { maxLength: 6 });
}

function clusters(spec: ScenarioSpec<Stub.Request, Topology>): fc.Arbitrary<GossipScenario> {
  const setup = fc.constantFrom(...TOPOLOGIES);
  return arbScenario({ setup, maxDown: (nodes) => nodes, limits: LIMITS, ...spec });
}

/** Adds a final read at every node. */
function readAllAt(at: number): (drawn: GossipScenario) => GossipScenario {
  return (drawn) => scenario(drawn).request(at, "all", { type: "read" });
}

const SIZES = [2, 3, 4, 5, 9];

const faulty = clusters({
  nodes: SIZES,
  profile: STORM,
  ops: broadcasts(30),
  faults: ["crashOn", "crash", "cut", "drop"],
});
const healthy = clusters({
  nodes: SIZES,
  profile: { ...STORM, jitter: 0, drop: 0, dup: 0, crash: 0, base: [1, 30] },
  ops: broadcasts(3),
});

export const mostlyFaulty = fc
  .oneof({ weight: 9, arbitrary: faulty }, { weight: 1, arbitrary: healthy })
  .map(readAllAt(SPREAD_MS));

export const frequentCrashes = clusters({
  nodes: [2, 3, 4, 5],
  profile: { ...STORM, crash: [0, 200] },
  ops: broadcasts(12),
  faults: ["crashOn", "cut"],
}).map(readAllAt(SPREAD_MS));

export const isolatedCrashes = clusters({
  nodes: [2, 3],
  profile: { ...STORM, drop: 1000, crash: [0, 300], down: [1, 50], settle: 500 },
  ops: broadcasts(8),
  faults: ["crashOn"],
}).map(readAllAt(ALONE_MS));

export const duplicatesAndCrashes = clusters({
  nodes: [2, 3, 4],
  profile: { like: "hostile", base: [5, 60], length: HEAL_MS, settle: 200 },
  ops: broadcasts(8),
  faults: ["crashOn", "dup"],
}).map(readAllAt(ALONE_MS));

export const readsDuringPartitions = clusters({
  nodes: [2, 3, 4],
  profile: { like: "weather", crash: 0, length: HEAL_MS, settle: 1_500 },
  ops: fc.tuple(broadcasts(20), reads()).map((lists) => lists.flat()),
  faults: ["cut"],
});

export const faultsThenIdle = clusters({
  nodes: SIZES,
  profile: STORM,
  ops: broadcasts(8),
  faults: ["crash", "cut"],
}).map(readAllAt(SPREAD_MS));
