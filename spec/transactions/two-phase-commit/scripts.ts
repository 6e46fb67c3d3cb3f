/** Random scripts of messages, waits and crashes for a single node. */
import fc from "fast-check";
import { inSwarm, plainKeys, type Script } from "kata/harness";
import type { NodeId } from "kata/kit";
import type { Outcome } from "../../../katas/transactions/two-phase-commit/stub.ts";
import type { CrashEffect, Does, Setup, Step } from "./play-steps.ts";

const crashes = fc.tuple(
  fc.constantFrom<CrashEffect>("send", "commit", "reply"),
  fc.constantFrom(0, 0, 1, 2),
);

/** A step that still needs the cluster size and transaction names. */
type Draft = (names: { txs: readonly string[]; nodes: number; retryMs: number }) => Does;

/** Picks one of two transactions, usually the first. */
const which = fc.constantFrom(0, 0, 0, 1);
const whom = fc.nat(5);
const ofTx = (type: "begin" | "prepare" | "all vote yes"): fc.Arbitrary<Draft> =>
  which.map(
    (i): Draft =>
      ({ txs }) =>
        [type, txs[i] ?? ""] as const,
  );
const from = (i: number, nodes: number): NodeId => `n${1 + (i % (nodes - 1))}`;
const ofPeer = (type: "inquire" | "ack"): fc.Arbitrary<Draft> =>
  fc.tuple(whom, which).map(([peer, i]): Draft => {
    return ({ txs, nodes }) => [type, from(peer, nodes), txs[i] ?? ""];
  });
const votes = fc
  .tuple(whom, which, fc.constantFrom("yes", "yes", "yes", "no"))
  .map(([peer, i, answer]): Draft => {
    return ({ txs, nodes }) => ["vote", from(peer, nodes), txs[i] ?? "", answer];
  });
const waits = (...all: (number | "retryMs")[]): fc.Arbitrary<Draft> =>
  fc.constantFrom(...all).map((ms): Draft => {
    return ({ retryMs }) => ["wait", ms === "retryMs" ? retryMs : ms];
  });
const restarts = fc.constant<Draft>(() => ["crash and boot"]);

function scripts(
  node: Setup["node"],
  draft: fc.Arbitrary<Draft>,
  {
    dies,
    refuses,
    nodes,
    names,
  }: { dies: boolean; refuses: boolean; nodes: readonly number[]; names: fc.Arbitrary<string> },
): fc.Arbitrary<Script<Setup, Step>> {
  const lives = fc.constant(undefined);
  const dieAfter = dies ? fc.oneof(lives, lives, crashes) : lives;
  return fc
    .record({
      nodes: fc.constantFrom(...nodes),
      timing: inSwarm(
        fc.constantFrom({ voteTimeoutMs: 300, retryMs: 100 }, { voteTimeoutMs: 500, retryMs: 70 }),
        fc.record({
          voteTimeoutMs: fc.integer({ min: 200, max: 1_001 }),
          retryMs: fc.integer({ min: 49, max: 400 }),
        }),
      ),
      txs: fc.uniqueArray(names, { minLength: 2, maxLength: 2 }),
      cannot: refuses ? fc.constantFrom(0, 1, 2) : fc.constant(0),
      begins: node === "n0" ? fc.boolean() : fc.constant(false),
      drafts: fc.array(fc.record({ draft, dieAfter }), {
        minLength: 1,
        maxLength: 16,
        size: "max",
      }),
    })
    .map(({ nodes: size, timing, txs, cannot, begins, drafts }) => {
      const setup: Setup = { node, nodes: size, ...timing, refuses: txs.slice(0, cannot) };
      const first: Step[] = begins ? [{ does: ["begin", txs[0] ?? ""] }] : [];
      const steps = drafts.map((step): Step => {
        const does = step.draft({ txs, nodes: size, retryMs: timing.retryMs });
        return step.dieAfter === undefined ? { does } : { does, dieAfter: step.dieAfter };
      });
      return { setup, steps: [...first, ...steps] };
    });
}

/** n0 coordinates; the spec plays its participants and clients. */
export function coordinatorScripts(
  { dies }: { dies: boolean },
  names = plainKeys(),
): fc.Arbitrary<Script<Setup, Step>> {
  const draft = fc.oneof(
    { weight: 4, arbitrary: ofTx("begin") },
    { weight: 2, arbitrary: ofTx("all vote yes") },
    { weight: 5, arbitrary: votes },
    { weight: 2, arbitrary: ofPeer("inquire") },
    { weight: 2, arbitrary: ofPeer("ack") },
    { weight: 2, arbitrary: waits("retryMs", 1, 299, 1_000) },
    ...(dies ? [{ weight: 2, arbitrary: restarts }] : []),
  );
  return scripts("n0", draft, { dies, refuses: false, nodes: [3, 2, 4, 7], names });
}

/** n1 is a participant; the spec plays its coordinator. */
export function participantScripts(
  outcomes: readonly Outcome[],
  { refuses }: { refuses: boolean },
  names = plainKeys(),
): fc.Arbitrary<Script<Setup, Step>> {
  const decisions = fc.tuple(which, fc.constantFrom(...outcomes)).map(([i, outcome]): Draft => {
    return ({ txs }) => ["decision", txs[i] ?? "", outcome];
  });
  const draft = fc.oneof(
    { weight: 4, arbitrary: ofTx("prepare") },
    { weight: 2, arbitrary: decisions },
    { weight: 3, arbitrary: waits("retryMs", 10_000) },
    { weight: 2, arbitrary: restarts },
  );
  return scripts("n1", draft, { dies: true, refuses, nodes: [3, 2], names });
}

const oddNames = fc.constantFrom("constructor", "__proto__", "a", "a:b", "a b", "a/b", "\ud800");

export const oddlyNamed = fc.oneof(
  coordinatorScripts({ dies: true }, oddNames),
  participantScripts(["commit", "abort"], { refuses: false }, oddNames),
);
