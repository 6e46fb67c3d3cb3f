/** Scenarios, and the operator who finishes each failover that a scenario begins. */
import fc from "fast-check";
import {
  arbScenario,
  awkward,
  type ClientScript,
  FRAGILE_TEXT,
  inSwarm,
  type Scenario,
  scenario,
} from "kata/harness";
import type { Candidate, Request } from "../../../katas/replication/leader-follower/stub.ts";

const CATCH_UP_MS = 3_500;
const write = (value: string, key = "k"): Request => ({ op: "write", key, value });
const fence = (epoch: number): Request => ({ op: "fence", epoch });
const read: Request = { op: "read", key: "k" };

export function newest(candidates: readonly Candidate[]): string {
  const rank = ({ id, last }: Candidate): number => last.epoch * 1e6 + last.index * 10 - +id[1]!;
  return candidates.reduce((best, next) => (rank(next) > rank(best) ? next : best)).id;
}

/** A client whose first request is a fence goes on to fence the next nodes, and then promotes. */
export function operator(nodes: number, quorum: number): ClientScript {
  return (_client, past) => {
    const [first, latest] = [past[0]?.input as Request | undefined, past.at(-1)];
    if (first?.op !== "fence" || latest === undefined || latest.told !== undefined) return null;
    const afterMs = latest.status === "ok" ? 10 : 100;
    const fenced = past
      .filter(({ input, status }) => status === "ok" && (input as Request).op === "fence")
      .map(({ node, output }) => ({ ...(output as Candidate), id: node }));
    if (new Set(fenced.map(({ id }) => id)).size < quorum) {
      return { node: (+latest.node[1]! + 1) % nodes, req: first, afterMs };
    }
    const done = past.find(({ input, output }) => output && (input as Request).op === "promote");
    // In epoch 3, a repeated fence reaches the node that already leads it.
    if (done === latest && first.epoch === 3) return { node: +done.node[1]!, req: first, afterMs };
    if (done !== undefined) return null;
    return { node: +newest(fenced)[1]!, req: { ...first, op: "promote" }, afterMs };
  };
}

/** Once the logs have had time to catch up, every node gets a read and a write. */
function probed(story: Scenario<Request, null>, settle = CATCH_UP_MS): Scenario<Request, null> {
  const at = story.healAt + settle;
  const asked = scenario(story, { healAt: story.healAt, settle: settle + 1_000 });
  return asked.request(at, "all", read).request(at + 10, "all", write("z"));
}

function stormy(nodes: number[], failovers: number): fc.Arbitrary<Scenario<Request, null>> {
  const step = fc.record({ at: fc.nat(1_400), node: fc.oneof(fc.constant(0), fc.nat(4)) });
  const ops = fc
    .tuple(
      fc.array(step, { minLength: 6, maxLength: 18 }),
      fc.array(step, { maxLength: failovers }),
    )
    .map(([requests, fences]) => [
      ...requests.map((when, i) => {
        const req = write(i === 1 ? "" : "abcdefghijklmnopqr"[i]!, i % 4 === 2 ? "j" : "k");
        return { ...when, req: i % 4 === 3 ? read : req };
      }),
      ...fences.toSorted((a, b) => a.at - b.at).map((when, i) => ({ ...when, req: fence(i + 2) })),
    ])
    .map((all) => all.map((op, client) => ({ ...op, client })));
  return arbScenario<Request>({
    nodes,
    profile: { like: "weather", length: 1_500, crash: [0, 10], down: [1, 200] },
    ops,
    faults: ["cut", "crash", "hold"],
    maxFaults: 4,
    maxDown: (size) => size,
  }).map((drawn) => probed(drawn));
}

export const oneLeader = stormy([3, 2, 4, 5], 0);
export const failovers = (nodes: number): typeof oneLeader => stormy([nodes], 3);

const begin = (nodes: number, healAt: number) => scenario<Request, null>(nodes, { healAt });
const oneWrite = begin(3, 150).request(10, "n0", write("a"));
const many = Array.from({ length: 299 }, (_, i) => write(`v${i}`, i === 0 ? "k" : `k${i}`));
const stranded = begin(3, 1_500).partition("n0", { forMs: 500 }).request(10, "n0", write("a"));

export const example = stranded.request(100, "n1", fence(2));
const twoStranded = example.request(20, "n0", write("b"));
export const shortWrite = probed(oneWrite);
export const shortFailover = probed(oneWrite.request(60, "n1", fence(2)));
export const strandedPair = probed(
  begin(5, 500)
    .partition(["n0", "n1"], { forMs: 500 })
    .request(10, "n0", write("a"))
    .request(100, "n2", fence(2)),
);
/** n0 leads again, and reuses an index that n1 confirmed in its first reign. */
export const secondReign = probed(
  begin(5, 2_500)
    .partition(["n0", "n1"], { forMs: 500 })
    .request(10, "n0", write("a"))
    .request(100, "n2", fence(2))
    .crash("n1", { at: 400, forMs: 2_000 })
    .request(1_000, "n0", fence(3))
    .partition(["n0", "n2"], { at: 1_800, forMs: 700 })
    .request(1_850, "n0", write("b")),
);

export const oneLeaderStories = [
  probed(oneWrite.crash("n2")),
  probed(begin(3, 500).partition("n0", { forMs: 500 }).requests(10, "n0", many), 10_000),
  probed(oneWrite, 30_000),
  probed(begin(5, 900).partition(["n0", "n1"], { forMs: 900 }).request(10, "n0", write("a"))),
  probed(begin(3, 150).request(10, "n0", write(FRAGILE_TEXT))),
];
export const failoverStories = [
  example,
  // The old leader is promoted again while its first write is still waiting.
  example.request(200, "n1", write("b")).request(700, "n0", fence(3)),
  // The logs have the same length and differ, and only the old leader can confirm the new entries.
  twoStranded.crash("n2", { at: 190, forMs: 900 }).requests(200, "n1", [write("c"), write("d")]),
  // A command of epoch 2 arrives after those of epoch 3.
  oneWrite.request(50, "n0", fence(3)).request(140, "n1", fence(2)),
  // A node restarts between its fence and the old leader's next message.
  begin(3, 1_500)
    .request(10, "n1", fence(2))
    .crash("n1", { at: 18, forMs: 1 })
    .request(15, "n0", write("a")),
  // The old leader drops its entry, and restarts where nobody can tell it again.
  example
    .partition("n0", { at: 1_000, forMs: 300 })
    .crash("n0", { at: 1_050, forMs: 10 })
    .request(1_100, "n0", read),
  // The epoch skips numbers and gains a digit.
  stranded
    .request(100, "n1", fence(9))
    .request(200, "n1", write("b"))
    .request(700, "n2", fence(10)),
  // The dropped entry had overwritten one that stays.
  begin(3, 1_500)
    .requests(10, "n0", [write("a"), write("b"), write("c", "K")], { everyMs: 200 })
    .partition("n0", { at: 200, forMs: 600 })
    .request(300, "n1", fence(2)),
].map((story) => probed(story));

const last = fc.record({
  epoch: inSwarm(fc.constantFrom(1, 2, 10), awkward.count(1, 2 ** 32)),
  index: inSwarm(fc.constantFrom(1, 2, 10, 300), awkward.count(1, 300)),
});
export const candidates = fc.uniqueArray(
  fc.record({ id: fc.constantFrom("n0", "n1", "n2", "n3", "n4"), last }),
  { minLength: 1, selector: ({ id }) => id },
);
