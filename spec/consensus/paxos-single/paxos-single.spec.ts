/** Grades paxos-single: each role alone, where a failure is a few lines, then as a cluster. */
import fc from "fast-check";
import {
  arbScenario,
  defineSpec,
  equal,
  fail,
  FRAGILE_TEXT,
  onOutputs,
  scenario,
  wire,
  withFormats,
} from "kata/harness";
import type { Run, Scenario } from "kata/harness";
import { agreement, integrity, judgeOutputs, validity } from "kata/harness/check";
import type * as Stub from "../../../katas/consensus/paxos-single/stub.ts";
import { acceptorCases, decidedCases, refusalCases } from "./cases.ts";
import { messages, modelAcceptor, playAcceptor } from "./acceptor.ts";
import { formats } from "./formats.ts";
import * as proposer from "./proposer.ts";

type Story = Scenario<Stub.Request, null>;
const { options } = proposer;
const propose = (n: number): Stub.Request => ({
  type: "propose",
  value: n === 3 ? FRAGILE_TEXT : `v${n}`,
});
const start = (nodes: number, settings = {}) => scenario<Stub.Request, null>(nodes, settings);

const duels = arbScenario<Stub.Request>({
  nodes: [3, 5, 4],
  profile: { like: "hostile", base: [5, 20], jitter: [0, 80], crash: [0, 60], length: 1_000 },
  ops: fc
    .array(fc.tuple(fc.nat(400), fc.nat(4)), { minLength: 2, maxLength: 6 })
    .map((list) =>
      list.map(([at, node], client) => ({ at, node, client, req: propose(client + 1) })),
    ),
  maxDown: (nodes) => nodes,
});

/** n0 and n1 choose a value without n2, which then asks only n1. */
const handOver = start(3, { healAt: 300 })
  .partition("n2", { forMs: 100 })
  .request(10, "n0", propose(1))
  .partition("n0", { at: 100, forMs: 200 })
  .request(100, "n2", propose(2));

const askAll = (story: Story, at = story.healAt): Story =>
  scenario(story, { healAt: story.healAt, settle: at - story.healAt + 10_100 }).request(
    at,
    "all",
    propose(9),
  );
const crowd = start(3, { healAt: 0 }).requests(
  0,
  "n0",
  Array.from({ length: 300 }, (_, n) => propose(n)),
);
const halfDone = start(5)
  .request(0, "n0", propose(1))
  .crash("n4")
  .crashOn("n0", "send", { nth: 8 });

const decisionOf = (out: unknown) => ({ value: (out as Stub.Output).value });

function repliesAgree({ history, outputs }: Run): void {
  const isProposed = (value: unknown) =>
    history.some(({ input }) => (input as Stub.Request).value === value);
  const invented = judgeOutputs(outputs, validity(decisionOf, isProposed));
  if (invented !== undefined) fail("the decision", "a value that a client proposed", invented);
  for (const { node, output } of history.filter(({ status }) => status === "ok")) {
    equal(
      output,
      { decided: outputs[0] && decisionOf(outputs[0].out).value },
      `the reply of ${node}`,
    );
  }
}

function answersAll({ history, isUp }: Run, { healAt }: Story): void {
  const open = history.find(
    ({ status, calledAt, node }) => status !== "ok" && calledAt >= healAt && isUp(node),
  );
  if (open)
    fail(
      `a request to ${open.node} at ${open.calledAt} ms, after the last fault`,
      "a reply within 10 s",
      "none",
    );
}

defineSpec<typeof Stub>("paxos-single", (subject, check) => {
  const createNode = withFormats(subject.createNode, formats);
  const boot = (nodes: number, seed = 1) => wire(createNode, { nodes, options, seed }).boot();
  const invariants = [onOutputs(agreement(decisionOf)), onOutputs(integrity(decisionOf))];
  const cluster = { createNode, options, invariants, clientTimeoutMs: 10_000, check: repliesAgree };
  check.example(handOver, cluster);

  check.model(
    "acceptor-model",
    {
      claim: "an acceptor keeps its promises and reports what it accepted, even after a crash",
      rule: [1, 2, 3],
      points: 25,
      runs: 200,
      cases: acceptorCases(boot),
    },
    messages,
    { subject: ({ nodes }) => playAcceptor(boot(nodes)), model: modelAcceptor },
  );

  check.vector(
    "fresh-ballots",
    {
      claim: "each round has a ballot of the node's own, above all that it knows",
      rule: 4,
      points: 10,
      cases: refusalCases(boot),
    },
    // The seed also picks the send after which n0 crashes.
    [1, 2].flatMap((seed) => proposer.PASTS.map((past) => ({ past, seed }))),
    ({ past, seed }) => proposer.raisesBallot(boot(3, seed), past),
  );

  check.model(
    "value-choice",
    {
      claim: "a proposer adopts the highest accepted value, and decides only with a majority",
      rule: [5, 6],
      points: 25,
      runs: 300,
      cases: decidedCases(boot),
    },
    proposer.rounds,
    { subject: ({ nodes }) => proposer.playProposer(boot(nodes)), model: proposer.modelProposer },
  );

  check.vector(
    "backs-off",
    { claim: "a refused proposer waits a random time before its next round", rule: 7, points: 5 },
    [{ nodes: 3 }],
    ({ nodes }) => proposer.backsOff(boot(nodes)),
  );

  check.simulation(
    "agreement",
    {
      claim: "all nodes decide one value, which a client proposed",
      rule: [1, 2, 3, 4, 5, 6],
      points: 25,
      runs: 200,
      everyCrashIn: [handOver],
    },
    duels,
    cluster,
  );

  check.simulation(
    "terminates",
    {
      claim: "once faults stop, every request is answered",
      rule: [6, 7],
      points: 10,
      runs: 30,
      stories: [askAll(halfDone), askAll(crowd, 30_000)],
    },
    duels.map((story) => askAll(story)),
    { ...cluster, live: answersAll },
  );
});
