/** Random scenarios, each tuned to stress one property. */
import fc from "fast-check";
import { arbScenario, scenario, type PlannedOp, type ScenarioSpec } from "kata/harness";
import type * as Stub from "../../../katas/replication/cap-store/stub.ts";
import {
  CLIENT_TIMEOUT_MS,
  CONVERGED_MS,
  type Mode,
  type Setup,
  type StoreScenario,
} from "./cluster.ts";
import * as stories from "./stories.ts";

type Spec = ScenarioSpec<Stub.Request, Setup>;
type Scenarios = fc.Arbitrary<StoreScenario>;

export const PA: Mode[] = ["PA/EL", "PA/EC"];
const SIZES = [3, 3, 5];
const SIMILAR_KEYS = ["a", "A", "aa", "1", "01", "11"];
const MANY_KEYS = Array.from({ length: 300 }, (_, i) => `k${i}`);
/** Delays stay within a tenth of the timeout. */
const SOUND = { like: "weather", base: [1, 10], jitter: [0, 30], drop: 0, crash: 0 } as const;

/** Every put has a distinct value. Each request has its own client, so it begins when planned. */
function requests(max: number, withinMs: number): fc.Arbitrary<PlannedOp<Stub.Request>[]> {
  const op = fc.record({
    at: fc.nat(withinMs / 10).map((tens) => 10 * tens),
    node: fc.oneof(fc.constant(0), fc.nat(4), fc.nat(4)),
    key: fc.constantFrom("x", "x", "x", "y"),
    isGet: fc.boolean(),
  });
  return fc.array(op, { minLength: 1, maxLength: max, size: "max" }).map((drawn) =>
    drawn.map(({ key, isGet, ...rest }, client) => {
      const value = `v${client + 1}`;
      return { ...rest, client, req: isGet ? { op: "get", key } : { op: "put", key, value } };
    }),
  );
}

function cluster(modes: Mode[], spec: Omit<Spec, "nodes">): Scenarios {
  const setup = fc.constantFrom(...modes).map((mode) => ({ mode }));
  return arbScenario({ nodes: SIZES, setup, maxDown: (nodes) => nodes, ...spec });
}

function faulty(modes: Mode[], lengthMs: number, maxRequests: number): Scenarios {
  return cluster(modes, {
    profile: {
      like: "hostile",
      base: [5, 20],
      jitter: [0, 120],
      drop: [0, 200],
      crash: [0, 30],
      length: lengthMs,
      settle: CLIENT_TIMEOUT_MS + 1,
    },
    ops: requests(maxRequests, lengthMs),
    faults: ["crashOn", "crash", "cut", "hold", "delay", "skew"],
  });
}

/** A minority is cut off or down for a while, on a network that is otherwise sound. */
function split(mode: Mode): Scenarios {
  return fc
    .record({
      sound: cluster([mode], {
        profile: { ...SOUND, dup: [0, 1_000], length: 1_500, settle: CLIENT_TIMEOUT_MS + 1 },
        ops: requests(12, 1_500),
      }),
      first: fc.nat(4),
      size: fc.constantFrom(2, 1),
      at: fc.nat(300),
      isCut: fc.constantFrom(true, true, false),
    })
    .map(({ sound, first, size, at, isCut }) => {
      const { nodes } = sound;
      const minority = [first % nodes, (first + 2) % nodes].slice(0, nodes === 3 ? 1 : size);
      return scenario(sound)[isCut ? "partition" : "crash"](minority, { at, forMs: 1_000 });
    });
}

export const hostilePc = fc.oneof(
  { weight: 5, arbitrary: faulty(["PC/EC"], 1_200, 16) },
  fc
    .record({
      nodes: fc.constantFrom(3, 5),
      cutMs: fc.integer({ min: 104, max: 118 }),
      reader: fc.nat(1),
    })
    .map(stories.halfWritten),
);

/** Races that need several things in a row, which random faults hardly ever line up. */
export const rareRaces = [
  ...["x", "y"].flatMap(stories.lateAnswers),
  ...[107, 112].map(stories.splitDuringPut),
  stories.staleNeighbor,
  stories.straggler,
  stories.putsThenGets(["x", "0", "é"]),
  stories.valueReturns("PC/EC"),
  ...[93, 98, 103].map(stories.putDuringGet),
  stories.putsThenGets(SIMILAR_KEYS),
];

export const splitPc = split("PC/EC");
export const crowdedPc = stories.crowd(MANY_KEYS);
export const hostilePa = faulty(PA, 1_000, 14);

/** Requests go only to the majority side, so every one of them can reach a majority. */
const majoritySide = split("PA/EC").map((drawn) => {
  const isAway = (node: number): boolean =>
    drawn.faults.some((fault) =>
      fault.kind === "cut" ? (fault.a & (1 << node)) !== 0 : "node" in fault && fault.node === node,
    );
  return { ...drawn, ops: drawn.ops.filter(({ node }) => !isAway(node)) };
});

export function faultless(modes: Mode[]): Scenarios {
  return cluster(modes, {
    profile: { ...SOUND, dup: 0, length: 300, settle: CLIENT_TIMEOUT_MS + 1 },
    ops: requests(16, 300),
    faults: ["skew"],
  });
}

export const reachable = fc.oneof(faultless(["PA/EC"]), majoritySide);

export const hardOverwrites = [
  stories.slowPut(104),
  stories.slowPut(112),
  ...PA.map(stories.wrongClocks),
  ...PA.map(stories.aloneAfterRestart),
];

/** Faults that are listed end by this time, and so do requests. */
const QUIET_MS = 1_300;

const cutsAndCrashes = cluster(PA, {
  profile: { ...SOUND, length: 600 },
  ops: requests(8, 600),
  faults: ["cut", "crash", "skew"],
}).map((drawn) => {
  // The run no longer heals at 600 ms, so a crash must name its own end.
  const faults = drawn.faults.map((fault) =>
    fault.kind === "crash" && fault.for < 0 ? { ...fault, for: 600 } : fault,
  );
  return stories.withIsolatedGets({ ...drawn, faults }, QUIET_MS);
});

export const healing = fc.oneof(
  cutsAndCrashes,
  faulty(PA, 600, 8).map((drawn) => stories.withFinalGets(drawn, QUIET_MS)),
);

export const hardHealing = [
  ...PA.flatMap((mode) => [
    stories.bothSidesWrite(mode, 0),
    stories.bothSidesWrite(mode, 2),
    stories.writerDies(mode, 3),
    stories.writerDies(mode, 5),
    stories.backlog(mode, ["x", "0", "é"]),
  ]),
  stories.backlog("PA/EC", MANY_KEYS),
];

/** Names that objects inherit, that a node may use in its own storage, or that contain a separator. */
const ODD_KEYS = ["x", "__proto__", "constructor", "boot", "a b", "a:b", "data x", ""];
export const oddKeys = [
  stories.putsThenGets(ODD_KEYS),
  ...PA.map((mode) => stories.backlog(mode, ODD_KEYS)),
];

/** From here on, the scenarios of `idling` have nothing left to do. */
export const IDLE_MS = 500 + CONVERGED_MS;

export function idling(modes: Mode[]): Scenarios {
  return cluster(modes, {
    profile: { ...SOUND, dup: 0, length: 100, settle: IDLE_MS + 1_500 },
    ops: requests(4, 100),
  });
}
