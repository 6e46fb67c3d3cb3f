/** Random scenarios, each tuned to stress one property. */
import fc from "fast-check";
import { arbScenario, type PlannedOp } from "kata/harness";
import type * as Stub from "../../../katas/replication/quorum-store/stub.ts";
import { IDLE_MS, REPLICAS, type Quorum, type StoreScenario } from "./cluster.ts";
import {
  backlog,
  coordinatorDies,
  holderLost,
  outage,
  powerCut,
  replicaAway,
  twoHints,
  withLocals,
} from "./stories.ts";

const ALL_QUORUMS: Quorum[] = [1, 2, 3].flatMap((r) => [1, 2, 3].map((w) => ({ r, w })));
const STRICT_QUORUMS = ALL_QUORUMS.filter(({ r, w }) => r + w > REPLICAS);
const everywhere = (nodes: number): number => nodes;

/** Gets and puts; every put has a distinct value. */
function requests(spec: {
  max: number;
  within: number;
  keys: string[];
  gets: boolean;
  clients?: number;
  min?: number;
}): fc.Arbitrary<PlannedOp<Stub.Request>[]> {
  const op = fc.record({
    // Some arrive in a final burst, so overlapping puts are not masked by later ones.
    at: fc.oneof(fc.nat(spec.within), fc.integer({ min: spec.within, max: spec.within + 9 })),
    client: fc.nat((spec.clients ?? 3) - 1),
    node: fc.oneof(fc.nat(4), fc.constant(0)),
    key: fc.constantFrom(...spec.keys),
    isGet: spec.gets ? fc.boolean() : fc.constant(false),
  });
  return fc.array(op, { minLength: spec.min ?? 1, maxLength: spec.max, size: "max" }).map((drawn) =>
    drawn.map(({ key, isGet, ...rest }, i) => {
      const value = `v${i + 1}`;
      return { ...rest, req: isGet ? { op: "get", key } : { op: "put", key, value } };
    }),
  );
}

const faulty = arbScenario<Stub.Request, Quorum>({
  nodes: [3, 4, 5],
  setup: fc.constantFrom(...STRICT_QUORUMS),
  profile: {
    like: "hostile",
    base: [5, 40],
    jitter: [0, 150],
    drop: [0, 100],
    dup: [0, 150],
    crash: [0, 50],
    length: 2_500,
  },
  ops: requests({ max: 16, within: 1_800, keys: ["x", "y"], gets: true }),
  faults: ["crashOn", "cut", "drop", "delay", "skew"],
  maxDown: everywhere,
});

export const getsAndPuts = fc.oneof(
  faulty,
  faulty,
  // Many puts on one key, one after the other, and a get now and then.
  arbScenario<Stub.Request, Quorum>({
    nodes: [3, 4],
    setup: fc.constantFrom(...STRICT_QUORUMS),
    profile: { like: "hostile", base: 5, jitter: [0, 30], drop: 0, dup: 0, crash: 0 },
    ops: requests({ min: 24, max: 30, within: 200, keys: ["x"], gets: true, clients: 1 }),
    faults: ["skew", "cut"],
  }),
);

export const powerCuts = fc
  .record({
    before: arbScenario<Stub.Request, Quorum>({
      nodes: [3, 4],
      setup: fc.constantFrom(...STRICT_QUORUMS),
      profile: {
        like: "weather",
        jitter: [0, 30],
        dup: [0, 500],
        crash: [0, 200],
        down: [1, 20],
        length: 800,
        settle: 50,
      },
      ops: requests({ max: 3, within: 60, keys: ["x"], gets: false, clients: 1 }),
      faults: ["crashOn"],
      maxFaults: 3,
      maxDown: everywhere,
    }),
    at: fc.integer({ min: 10, max: 150 }),
    dying: fc.nat(2),
    nth: fc.nat(5),
  })
  .map(powerCut);

export const outages = fc
  .record({
    nodes: fc.constantFrom(3, 4, 5),
    setup: fc.constantFrom(...ALL_QUORUMS),
    away: fc.subarray([0, 1, 2]),
    asked: fc.nat(4),
    isCut: fc.boolean(),
    dup: fc.constantFrom(0, 1_000),
    seed: fc.nat(1_000),
  })
  .map(outage);

export const lostHints = fc
  .record({
    seed: fc.nat(1_000),
    jitter: fc.constantFrom(0, 40),
    setup: fc.constantFrom<Quorum[]>(
      { r: 2, w: 2 },
      { r: 1, w: 2 },
      { r: 2, w: 1 },
      { r: 1, w: 1 },
    ),
    behind: fc.nat(2),
    reader: fc.constantFrom(0, 1, 2, 4),
    misses: fc.constantFrom<("one" | "all")[]>("one", "all"),
  })
  .map(holderLost);

/** The empty string needs repair like any other value. */
export const emptyRepair = holderLost({
  seed: 1,
  jitter: 0,
  setup: { r: 2, w: 2 },
  behind: 2,
  reader: 0,
  misses: "one",
  value: "",
});

export const missedPuts = fc
  .record({
    seed: fc.nat(1_000),
    nodes: fc.constantFrom(3, 4, 5),
    away: fc.nat(2),
    isCut: fc.boolean(),
    writers: fc.array(fc.nat(4), { minLength: 1, maxLength: 3 }),
    restartAt: fc.option(fc.integer({ min: 50, max: 1_900 }), { nil: undefined }),
  })
  .map(replicaAway);

/** Hints that are lost during replay. */
export const lossyBacklogs = [300, 400, 500, 600].map((drop) =>
  fc.nat(1_000).map((seed) => backlog(["u", "v", "w", "x", "y", "z"], { drop, seed })),
);

/** Hints that have a short key, wait a long time, or pile up, also across a restart. */
export const backlogs = [
  backlog(["0", "é"]),
  backlog(["x"], { awayMs: 110_000 }),
  backlog(Array.from({ length: 700 }, (_, i) => `k${i}`)),
  backlog(Array.from({ length: 300 }, (_, i) => `k${i}`)).crash("n0", { at: 900, forMs: 10 }),
];

/** Names that objects inherit, that a node may use in its own storage, or that contain a separator. */
export const oddKeys = fc.constant<StoreScenario>(
  backlog(["__proto__", "constructor", "boot", "a b", "a:b", "a/b"]),
);

export const blankKeys = backlog(["", " ", "a", "a ", "é", "e\u0301"]);

const converging = (quorums: readonly Quorum[], crash: number): fc.Arbitrary<StoreScenario> =>
  arbScenario<Stub.Request, Quorum>({
    nodes: [3, 4, 5],
    setup: fc.constantFrom(...quorums),
    profile: {
      like: "weather",
      crash: [0, crash],
      down: [1, 300],
      length: 3_000,
      settle: IDLE_MS - 3_000 + 500,
    },
    ops: requests({ max: 8, within: 1_500, keys: ["x", "y"], gets: false, clients: 4 }),
    faults: ["crashOn", "crash", "cut", "drop"],
    maxDown: everywhere,
  });
const dying = fc
  .record({
    seed: fc.nat(1_000),
    nodes: fc.constantFrom(4, 5),
    setup: fc.constantFrom<Quorum[]>({ r: 1, w: 3 }, { r: 2, w: 2 }, { r: 2, w: 3 }),
    // The fourth message is the first that carries the value, if all replicas were asked before.
    nth: fc.constantFrom(3, 3, 3, 4, 5, 1, 2),
    again: fc.integer({ min: 22, max: 100 }),
  })
  .map(coordinatorDies);
const atRest = (scenario: StoreScenario): StoreScenario =>
  withLocals(scenario, IDLE_MS, ["x", "y"]);

export const hintsThenIdle = [0, 3].map(twoHints).map(atRest);

export const putsThenIdle = fc
  .oneof({ weight: 4, arbitrary: converging(STRICT_QUORUMS, 80) }, { weight: 1, arbitrary: dying })
  .map(atRest);

export const weakPutsThenIdle = converging([{ r: 1, w: 1 }], 40).map(atRest);
