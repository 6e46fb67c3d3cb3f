/** Random scripts of messages, timeouts and restarts for a single node. */
import fc from "fast-check";
import { inSwarm, type Script } from "kata/harness";
import { NaiveNode, TYPES, type Setup, type Step } from "./model.ts";

interface Draft {
  readonly kind: Step[0] | "wins";
  readonly peer: number;
  readonly ahead: number;
  readonly yes: boolean;
}

const setups = fc.constantFrom<Setup>(
  { nodes: 3, electionMin: 150, electionMax: 300, heartbeat: 50 },
  { nodes: 4, electionMin: 150, electionMax: 300, heartbeat: 50 },
  { nodes: 5, electionMin: 400, electionMax: 900, heartbeat: 120 },
);

const anySetups = fc
  .tuple(fc.constantFrom(3, 2, 4, 5), fc.constantFrom(33, 1, 4, 17, 201), fc.nat(40), fc.nat(90))
  .map(([nodes, heartbeat, slackMs, spreadMs]): Setup => {
    const electionMin = 2 * heartbeat + 1 + slackMs;
    return { nodes, electionMin, electionMax: electionMin + 1 + spreadMs, heartbeat };
  });

const drafts = fc.record<Draft>({
  kind: fc.constantFrom(...TYPES, "crash and boot", "wait", "wait", "times out", "wins"),
  peer: fc.nat(7),
  ahead: fc.constantFrom(0, 1, -1, 2),
  yes: fc.boolean(),
});

/** Scripts that a real cluster could produce, with terms close to n0's. */
export const scripts: fc.Arbitrary<Script<Setup, Step>> = fc
  .tuple(
    inSwarm(setups, anySetups),
    inSwarm(
      fc.array(drafts, { maxLength: 14 }),
      fc.array(drafts, { minLength: 12, maxLength: 30 }),
    ),
  )
  .map(([setup, list]) => {
    const node = new NaiveNode(setup);
    const steps: Step[] = [];
    for (const draft of list) {
      for (const step of fit(draft, node)) {
        steps.push(step);
        node.play(step);
      }
    }
    return { setup, steps };
  });

/** Turns a draft into steps: none if it is impossible now, or if any response would be valid. */
function fit({ kind, peer, ahead, yes }: Draft, node: NaiveNode): readonly Step[] {
  const { nodes, electionMin, electionMax, heartbeat } = node.setup;
  const from = node.peers[peer % node.peers.length]!;
  const term = Math.max(1, node.term + ahead);
  const least = node.startedFrom + electionMin - node.now;
  const most = node.startedTo + electionMax - node.now;
  const leads = node.role === "leader";
  switch (kind) {
    case "crash and boot":
      return [[kind]];
    case "wait": {
      const ms = leads ? heartbeat : least - 1;
      return ms > 0 ? [[kind, ms]] : [];
    }
    case "times out": {
      const hasRival = node.votedFor !== null && node.votedFor !== from && yes;
      if (leads) return [];
      return [[kind, { afterMs: least, byMs: most, ...(hasRival && { rival: from }) }]];
    }
    case "wins": {
      if (leads) return [];
      const votes = node.peers
        .slice(0, nodes >> 1)
        .map((voter): Step => ["vote", voter, node.term + 1, true]);
      return [["times out", { afterMs: least, byMs: most }], ...votes];
    }
    case "requestVote": {
      // A node that leads or has just heard from a leader may ignore candidates.
      const mayRefuse = node.now < node.heardAt + electionMin && term >= node.term;
      return mayRefuse ? [] : [[kind, from, term]];
    }
    case "appendEntries": {
      const leader = node.leaders.get(term) ?? from;
      return leader === "n0" ? [] : [[kind, leader, term]];
    }
    default:
      return [[kind, from, term, yes]];
  }
}
