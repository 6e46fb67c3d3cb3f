/** Cluster-wide rules, as checks on a simulated run. */
import { equal, type Invariant, type Run } from "kata/harness";
import type * as Stub from "../../../katas/transactions/two-phase-commit/stub.ts";
import { LAST, VOTE_TIMEOUT_MS, type CommitScenario } from "./inputs.ts";

/** Outputs, answers and messages name one outcome. */
export const oneOutcome: Invariant = {
  name: "one outcome per transaction, at all nodes and for all clients",
  on: ["request", "reply", "emit", "send"],
  start: () => {
    const first = new Map<string, { outcome: Stub.Outcome; where: string }>();
    const begun = new Map<string, string>();
    return ({ kind, node, peer = "", note = "", data }) => {
      const { tx: named, outcome } = data as { tx?: string; outcome?: Stub.Outcome };
      if (kind === "request") begun.set(note, named ?? "");
      const name = kind === "reply" ? begun.get(note) : named;
      if (name === undefined || outcome === undefined) return undefined;
      const verbs: Record<string, string> = { reply: `answers ${peer}`, send: `tells ${peer}` };
      const where = `${node} ${verbs[kind] ?? "decides"} ${outcome}`;
      const before = first.get(name) ?? { outcome, where };
      first.set(name, before);
      return before.outcome === outcome ? undefined : `${name}: ${before.where}, ${where}`;
    };
  },
};

export const decidesOncePerBoot: Invariant = {
  name: "a node decides a transaction at most once per boot",
  on: ["emit", "crash"],
  start: () => {
    const decided = new Map<string, Set<string>>();
    return ({ kind, node, data }) => {
      const past = kind === "crash" ? new Set<string>() : (decided.get(node) ?? new Set());
      decided.set(node, past);
      if (kind === "crash") return undefined;
      const { tx: name } = data as Stub.Output;
      const isSecond = past.has(name);
      past.add(name);
      return isSecond ? `${node} decides ${name} a second time` : undefined;
    };
  },
};

export const neverAborts: Invariant = {
  name: "while nothing fails, every transaction commits",
  on: ["reply"],
  start: () => {
    return ({ node, peer, data }) => {
      const { outcome } = data as { outcome?: string };
      return outcome === "commit" ? undefined : `${node} answers ${peer}: ${outcome}`;
    };
  },
};

/** Checked when the last transaction begins. */
export const allVotersDecide: Invariant = {
  name: "5 s after the last fault, every node that has voted has decided",
  on: ["send", "emit", "invoke"],
  start: () => {
    const voted = new Map<string, string>();
    const decided = new Set<string>();
    return ({ kind, node, data }) => {
      const { type, tx: name = "" } = data as { type: string; tx?: string };
      if (kind === "send" && type === "vote")
        voted.set(`${node} ${name}`, `${node} voted on ${name}`);
      if (kind === "emit") decided.add(`${node} ${name}`);
      if (kind !== "invoke" || name !== LAST) return undefined;
      for (const [who, what] of voted) {
        if (!decided.has(who)) return `${what} and has not decided`;
      }
      return undefined;
    };
  },
};

export const answersInTime: Invariant = {
  name: `begin is answered within ${VOTE_TIMEOUT_MS} ms, unless the coordinator dies`,
  on: ["request", "reply", "crash", "send", "invoke"],
  start: () => {
    const open = new Map<string, { at: number; what: string }>();
    return ({ kind, at, node, peer, note = "", data }) => {
      for (const { at: askedAt, what } of open.values()) {
        if (at > askedAt + VOTE_TIMEOUT_MS)
          return `n0 has not answered ${what}, asked at ${askedAt} ms`;
      }
      if (kind === "request")
        open.set(note, { at, what: `begin ${(data as Stub.Request).tx} of ${peer}` });
      if (kind === "reply") open.delete(note);
      if (kind === "crash" && node === "n0") open.clear();
      return undefined;
    };
  },
};

export function commitsEverywhere({ history, outputs }: Run, { nodes }: CommitScenario): void {
  for (const { input, output, reason } of history) {
    const { tx } = input as Stub.Request;
    equal(output ?? reason, { outcome: "commit" }, `the answer to begin ${tx}`);
    const decided = outputs.filter(({ out }) => (out as Stub.Output).tx === tx);
    equal(decided.length, nodes, `nodes that have decided ${tx} in the end`);
  }
}

export function commitsAfterRecovery({ history }: Run, { ops }: CommitScenario): void {
  // Shrinking may have removed the request.
  if (!ops.some(({ req }) => req.tx === LAST)) return;
  const last = history.at(-1);
  equal(
    last?.output ?? last?.reason,
    { outcome: "commit" },
    "the outcome of a new transaction after recovery",
  );
}
