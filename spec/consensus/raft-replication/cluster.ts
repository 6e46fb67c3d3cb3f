/** Whole clusters: what happens to them, and what must hold. */
import fc from "fast-check";
import { arbScenario, equal, fail, FRAGILE_TEXT, onOutputs, scenario } from "kata/harness";
import type { ClientOp, Invariant, Run, Scenario } from "kata/harness";
import * as checks from "kata/harness/check";
import type { Output, Request } from "../../../katas/consensus/raft-replication/stub.ts";

type Story = Scenario<Request, null>;
const SETTLED_MS = 5_000;
const GET: Request = { type: "get", key: "x" };
const put = (n: number, key = "x"): Request => ({ type: "put", key, value: `v${n}` });
const start = (nodes: number, settings = {}) => scenario<Request, null>(nodes, settings);

/** Nobody knows who will lead, so every node is asked. Each put has a value of its own. */
function ask(story: Story, at: number, type: Request["type"]) {
  let next = scenario(story);
  for (let node = 0; node < story.nodes; node += 1) {
    next = next.request(at, node, type === "get" ? GET : put(next.ops.length + 1));
  }
  return next;
}

const instants = fc.noBias(fc.integer({ min: 300, max: 2_000 }));
/** Every fault is listed, without random noise, so that a failure shrinks to two or three. */
export const faulty = fc
  .tuple(
    arbScenario<Request>({
      nodes: [3, 5, 4],
      profile: { like: "calm", base: [5, 15], length: 2_000, settle: 600 },
      faults: ["crash", "crashOn", "cut", "hold", "dup", "delay"],
      maxFaults: 4,
      maxDown: (nodes) => nodes,
    }),
    fc.array(fc.tuple(instants, fc.constantFrom("put", "get")), { minLength: 6, maxLength: 10 }),
    fc.array(fc.tuple(instants, fc.nat(4)), { maxLength: 4 }),
  )
  .map(([drawn, requests, outages]): Story => {
    let story = scenario(drawn);
    for (const [at, type] of requests) story = ask(story, at, type);
    for (const [at, node] of outages)
      story = story.partition(node % drawn.nodes, { at, forMs: 500 });
    return story;
  });

/** Each node in turn is cut off: with old data, with a put that is lost, and with one that is not. */
export const deposed = [0, 1, 2].flatMap((node) => {
  const cut = ask(start(3), 400, "put").partition(node, { at: 450, forMs: 1_400 });
  const deaf = start(3)
    .cut("all", node, { at: 450, forMs: 400 })
    .cut(node, "all", { at: 470, forMs: 380 });
  const staleRead = ask(
    cut.request(1_650, (node + 1) % 3, put(20)).request(1_650, (node + 2) % 3, put(21)),
    1_750,
    "get",
  );
  const stories = [staleRead, ask(ask(cut, 460, "put"), 1_650, "put"), ask(deaf, 460, "put")];
  return stories.map((story) => ask(story, 2_600, "get"));
});

/** Loss, duplicates, reordering and crashes all at once. These come last: they shrink least well. */
export const storms = [3, 5, 3, 4].map((nodes, seed) => {
  const profile = { jitter: 80, drop: 100, dup: 150, crash: 15, down: 200 };
  let story = start(nodes, { seed, profile, healAt: 2_500, settle: 500 });
  for (let i = 0; i < 15; i += 1) story = ask(story, 400 + 140 * i, i % 3 === 2 ? "get" : "put");
  return story;
});

const onePut = ask(start(3, { healAt: 360, settle: 400 }), 320, "put");
export const blackout = ask(onePut.crash("all", { at: 345, forMs: 10 }), 700, "get");
export const example = ask(ask(start(3, { healAt: 440 }), 330, "put"), 380, "get");
export const fragileValue = ask(
  [0, 1, 2].reduce(
    (story, node) =>
      story.request(400, node, { type: "put", key: "x", value: `${FRAGILE_TEXT}${node} ` }),
    start(3, { healAt: 600, settle: 200 }),
  ),
  500,
  "get",
);

export const thenCalm = (story: Story): Story => {
  const at = story.healAt + SETTLED_MS;
  const longer = scenario(story, { healAt: story.healAt, settle: SETTLED_MS + 1_100 });
  return ask(ask(longer, at, "put"), at + 50, "get");
};
export const deaths = [0, 1, 2].map((node) => ask(start(3), 400, "put").crash(node, { at: 407 }));

/** 300 more keys, then a restart, and a read of the first more than 10 s later. */
const PUTS = Array.from({ length: 300 }, (_, n) => put(1_000 + n, `k${n}`));
const filled = [0, 1, 2].reduce(
  (story, node) => story.requests(400, node, PUTS, { client: 3 + node }),
  ask(start(3), 380, "put"),
);
const restarted = scenario(filled.crash("all", { at: 7_000, forMs: 10 }), {
  healAt: 8_000,
  settle: 9_300,
});
export const longLife = ask(restarted, 17_200, "get");

const entryOf = (out: Output) =>
  out.type === "apply" ? { slot: out.index, value: format(out.command) } : undefined;
const format = (command?: Request): string =>
  command?.type === "put" ? `put ${command.value}` : `get ${command?.key}`;

export const safety: Invariant[] = [
  onOutputs(
    checks.electionSafety<Output>((out, node) => out.type === "leader" && [out.term, node]),
  ),
  onOutputs({
    ...checks.agreement(entryOf),
    name: "one command per index",
  }),
  onOutputs({ ...checks.integrity(entryOf), name: "a node applies an index once per boot" }),
];

export const refusalsHold: Invariant = {
  name: "not-leader means no effect",
  on: ["emit", "return"],
  start: () => {
    const [applied, refused] = [new Set<string | undefined>(), new Set<string>()];
    return ({ kind, node, data }, { history }) => {
      if (kind === "emit") applied.add(entryOf(data as Output)?.value);
      else if ((data as { error?: string } | null)?.error !== undefined) {
        const command = history.findLast(({ client }) => `c${client}` === node)?.input as Request;
        // Only the puts of this key each have a value of their own.
        if (command.type === "put" && command.key === "x") refused.add(format(command));
      }
      const both = [...refused].find((command) => applied.has(command));
      return both && `${both} was refused, and it was applied`;
    };
  },
};

/** The usual way to fail `likeOneCopy`, in one sentence and with a trace that ends at the get. */
export const readsAreFresh: Invariant = {
  name: "no get is stale",
  on: ["return"],
  start:
    () =>
    ({ node, peer, data }, { history }) => {
      const ops = history as unknown as ClientOp<Request>[];
      const get = ops.findLast(({ client }) => `c${client}` === node);
      const value = (data as { value?: unknown } | null)?.value;
      if (get?.input.type !== "get" || value === undefined) return undefined;
      const puts = ops.filter(({ input }) => input.type === "put" && input.key === get.input.key);
      const read = puts.find(({ input }) => format(input) === `put ${value as string}`);
      const missed = puts.find(
        ({ status, call, ret }) => status === "ok" && ret < get.call && call > (read?.ret ?? -1),
      );
      return (
        missed &&
        `${peer} answers ${JSON.stringify(value)} after ${format(missed.input)} was confirmed`
      );
    },
};

export function likeOneCopy(run: Run): void {
  const ops = run.history as unknown as ClientOp<Request, { value: string | null }>[];
  const history = ops
    .filter(({ input, status }) => input.key === "x" && (input.type === "put" || status === "ok"))
    .map((op): checks.Op<checks.RegisterInput<unknown>> => {
      if (op.input.type === "get")
        return {
          ...op,
          input: { op: "read" },
          output: op.output?.value === undefined ? op.output : op.output.value,
        };
      if (op.status === "ok") equal(op.output, { ok: true }, `the reply to ${format(op.input)}`);
      return { ...op, input: { op: "write", value: op.input.value } };
    });
  const result = checks.linearizable(history, checks.register<unknown>(null));
  if (result.verdict === "violation")
    fail(
      'the requests for "x"',
      "what a single copy could answer",
      checks.stuckAsText(result.stuck),
    );
}

export function recovers({ history, outputs, isUp }: Run, { healAt, nodes }: Story): void {
  const late = history.filter(
    ({ calledAt, node }) => calledAt >= healAt + SETTLED_MS && isUp(node),
  );
  const leader =
    outputs.findLast(({ out }) => (out as Output).type === "leader")?.node ?? "a leader";
  for (const { node, input, status, told } of late) {
    const expected = node === leader ? "a result" : { error: "not-leader", leader };
    equal(
      status === "ok" ? "a result" : (told ?? "no reply"),
      expected,
      `${format(input as Request)} at ${node}, 5 s after the last fault`,
    );
  }
  if (!late.some(({ status, input }) => status === "ok" && (input as Request).type === "put"))
    return;
  const up = Array.from({ length: nodes }, (_, i) => `n${i}`).filter((node) => isUp(node));
  const behind = checks.convergence(
    outputs.filter(({ node }) => isUp(node)),
    (out) => entryOf(out as Output)?.slot,
    up,
  );
  if (behind !== undefined)
    fail("the last index applied, 1 s after a put", "the same on every live node", behind);
}
