/** Scenarios for a whole cluster. */
import fc from "fast-check";
import {
  arbScenario,
  scenario,
  type PlannedOp,
  type Scenario,
  type ScenarioBuilder,
  type ScenarioSpec,
} from "kata/harness";
import type * as Stub from "../../../katas/transactions/two-phase-commit/stub.ts";

export const VOTE_TIMEOUT_MS = 300;
const RETRY_MS = 100;
/** When faults end. */
export const HEAL_MS = 2_500;
/** When every node that voted must know the outcome. */
const DECIDED_MS = HEAL_MS + 5_000;
/** The transaction that begins at DECIDED_MS; every participant can commit it. */
export const LAST = "last";

/** Who cannot commit what: "t1 n2". */
export type Refusals = readonly string[];
export type CommitScenario = Scenario<Stub.Request, Refusals>;

export function describeSetup(setup: Refusals): string {
  const refused = [...new Set(setup)].map((pair) => pair.replace(" ", " at ")).join(", ");
  return refused === "" ? "canCommit is always true" : `canCommit is false for ${refused}`;
}

export function optionsOf({ setup = [] }: { readonly setup?: Refusals }): Stub.Options {
  return {
    coordinator: "n0",
    voteTimeoutMs: VOTE_TIMEOUT_MS,
    retryMs: RETRY_MS,
    canCommit: (tx, participant) => !setup.includes(`${tx} ${participant}`),
  };
}

/** Begins one more transaction after the cluster has recovered. */
export function withLastBegin(before: CommitScenario): ScenarioBuilder<Stub.Request, Refusals> {
  return scenario(before).request(DECIDED_MS, "n0", { type: "begin", tx: LAST });
}

const tx = fc.integer({ min: 1, max: 6 }).map((i) => `t${i}`);

/** Transactions that overlap; some are begun twice. */
function begins(within: number): fc.Arbitrary<PlannedOp<Stub.Request>[]> {
  const op = fc.record({
    at: fc.nat(within),
    client: fc.nat(3),
    node: fc.constant(0),
    req: tx.map((name) => ({ type: "begin" as const, tx: name })),
  });
  return fc.array(op, { minLength: 1, maxLength: 8 });
}

const refusals: fc.Arbitrary<Refusals> = fc.array(
  fc.tuple(tx, fc.integer({ min: 1, max: 6 })).map(([name, node]) => `${name} n${node}`),
  { maxLength: 2 },
);

const BEGIN_MS = 1_500;

function clusters(
  spec: Partial<ScenarioSpec<Stub.Request, Refusals>> & Pick<ScenarioSpec<never, null>, "profile">,
): fc.Arbitrary<CommitScenario> {
  return arbScenario<Stub.Request, Refusals>({
    nodes: [2, 3, 4, 5],
    ops: begins(BEGIN_MS),
    setup: refusals,
    faults: ["crashOn", "crash", "cut"],
    maxFaults: 4,
    maxDown: (nodes) => nodes,
    ...spec,
  });
}

/** Delays that can exceed `retryMs`, many duplicates, and crashes in the middle of handlers. */
const HOSTILE = {
  like: "hostile",
  base: [5, 40],
  jitter: [0, 150],
  drop: [0, 200],
  length: HEAL_MS,
} as const;
export const HEALING = { length: HEAL_MS, settle: DECIDED_MS - HEAL_MS + 1_000 };

export const faulty = fc.oneof(
  clusters({ profile: HOSTILE }),
  clusters({ profile: { like: "weather", ...HEALING } }),
);

export const healthy = clusters({
  nodes: [2, 3, 5, 7],
  profile: {
    like: "calm",
    base: [1, 30],
    jitter: [0, 40],
    dup: [0, 300],
    length: 2_000,
    settle: 1_000,
  },
  setup: fc.constant([]),
  faults: [],
});

export const faultsThenCalm = clusters({ profile: { like: "weather", ...HEALING } }).map(
  withLastBegin,
);
