/** Fixed cases that run with every grade. */
import { scenario, type ScenarioBuilder, type Script } from "kata/harness";
import { options, type VoteCase } from "./inputs.ts";
import type { Setup, Step } from "./model.ts";

/** Every message takes `base` ms. The seed makes two nodes time out close together. */
const race = (seed: number, nodes: number, base: number): ScenarioBuilder<never, null> =>
  scenario(nodes, {
    seed,
    healAt: 2_500,
    maxDown: 1,
    profile: { base, fifo: false, shuffleTies: true },
  });

export const closeRaces = [
  // Voting for every candidate.
  race(143, 3, 67),
  // A refusal that counts as a vote.
  race(3, 3, 32),
  // Half of four nodes, twice.
  race(16, 4, 34).delay("n2", "n0", { byMs: 100 }),
  // A vote, or a term, that a crash wipes out.
  race(268, 3, 33).crashOn("n2", "send", { forMs: 3 }),
  // A vote that left before it was written.
  race(327, 3, 32).crashOn("n0", "send", { forMs: 9 }),
  // A candidate that forgets that it voted for itself.
  race(1_382_269_368, 3, 45)
    .delay("n0", "n2", { byMs: 30 })
    .crashOn("n0", "commit", { nth: 1, forMs: 4 }),
  // A vote that arrives twice.
  race(62, 4, 30).duplicate("n2", "n0", { afterMs: 10 }).duplicate("n3", "n1", { afterMs: 10 }),
  // A vote from the previous term.
  race(14, 3, 58).delay("n2", "n1", { byMs: 191 }),
  // Voters carried over from the previous term.
  race(73, 3, 87),
];

export const firstRace = scenario(race(268, 3, 33), { healAt: 400, settle: 300 });

export const lostVotes = (["n1", "n0"] as const).flatMap((votesFor): VoteCase[] => [
  { term: 1, votesFor },
  { term: 1, votesFor, crashAfter: ["send", 0] },
  { term: 1, votesFor, hearsLeader: true },
]);

/** The term gains a digit, or outgrows 31 or 32 bits, with restarts in between. */
export const highTerms = [10, 2 ** 31, 2 ** 32].map((term): Script<Setup, Step> => ({
  setup: { nodes: 3, ...options },
  steps: [
    ["requestVote", "n1", term - 1],
    ["crash and boot"],
    ["requestVote", "n2", term],
    ["crash and boot"],
    ["requestVote", "n1", term],
    ["appendEntries", "n1", term - 1],
  ],
}));
