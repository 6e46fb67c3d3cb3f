/** n0 as a follower and a voter, with the spec playing its peers. */
import fc from "fast-check";
import { equal, holds, type Script } from "kata/harness";
import { appendOf, appliedBy, Follower, formatLog, take, told } from "./model.ts";
import type { Node, Of, Terms } from "./model.ts";

type Step = { msg: Of<"appendEntries">; crashes: boolean };
type Answer = { text: string; reply: Of<"appendReply"> | undefined; applied: number };

const SETUP = told("n0 follows, and its log is empty", {});

function stepOf(msg: Step["msg"], crashes = false): Step {
  const entries = formatLog(
    msg.entries.map(({ term }) => term),
    msg.prevLogIndex,
  );
  const after = `after ${msg.prevLogIndex}:t${msg.prevLogTerm}, commit ${msg.leaderCommit}`;
  return told(`t${msg.term} sends ${entries} ${after}${crashes ? "; n0 restarts" : ""}`, {
    msg,
    crashes,
  });
}

const kinds = fc.constantFrom("sends", "sends", "repeats", "grows", "commits", "is replaced");
const drafts = fc.array(fc.tuple(kinds, fc.nat(11), fc.nat(11), fc.nat(4)), {
  maxLength: 24,
  size: "max",
});

/** Leaders follow one another, each with every committed entry. Their messages come in any order. */
export const appends = drafts.map((list): Script<typeof SETUP, Step> => {
  let [term, log, commit] = [1, [1, 1], 0];
  const steps: Step[] = [];
  for (const [kind, a, b, luck] of list) {
    const end = log.length - (b % 3 === 2 ? 1 : 0);
    const late = kind === "repeats" ? steps[a % steps.length]?.msg : undefined;
    if (kind === "is replaced") [term, log] = [term + 1, log.slice(0, commit + (a % 3))];
    if (kind === "grows" || kind === "is replaced") log = [...log, term];
    else if (kind === "commits") commit = Math.max(commit, end);
    else
      steps.push(
        stepOf(late ?? appendOf(term, log.slice(0, end), a % (end + 1), commit), luck === 4),
      );
  }
  return { setup: SETUP, steps };
});

/** A late, shorter message; a leftover entry; a conflict before two entries; each around a restart. */
export const traps = [false, true].flatMap((crashes) =>
  [
    [appendOf(1, [1]), appendOf(1, [1, 1, 1], 3, 3)],
    [appendOf(2, [1], 1, 2), appendOf(2, [1, 2], 1, 2)],
    [appendOf(2, [2]), appendOf(3, [1, 1, 1], 3)],
  ].map((later) => ({
    setup: SETUP,
    steps: [appendOf(1, [1, 1, 1]), ...later].map((msg) => stepOf(msg, crashes)),
  })),
);

const sameTerm = (length: number, term: number): Terms => Array<number>(length).fill(term);

/** A shorter log replaces a long one. After a restart, none of the old tail may be back. */
export const cutTails = [1, 2, 3, 11].map((length) => ({
  setup: SETUP,
  steps: [
    stepOf(appendOf(1, sameTerm(12, 1))),
    stepOf(appendOf(2, sameTerm(length, 2)), true),
    stepOf(appendOf(3, sameTerm(12, 1), length + 1)),
    stepOf(appendOf(4, sameTerm(length, 2), length, length)),
  ],
}));

const formatAnswer = (reply: Answer["reply"], applied: string): string =>
  `${reply ? `t${reply.term} ${reply.ok ? "ok" : "refused"}, match ${reply.matchIndex}` : "no reply"}, applied ${applied}`;

export function playFollower(node: Node): (step: Step) => Answer {
  let booted = 0;
  return ({ msg, crashes }) => {
    if (crashes) node.crashOn("send");
    const [reply] = take(node.recv("n1", msg), "appendReply");
    if (crashes) booted = node.outputs.length;
    const applied = appliedBy(crashes ? node.crash().boot() : node, booted);
    return told(formatAnswer(reply, `[${applied.join(" ")}]`), { reply, applied: applied.length });
  };
}

export function refereeFollower(): (step: Step, answer: Answer) => void {
  const model = new Follower();
  let everCommitted = 0;
  return ({ msg, crashes }, { text, reply, applied }) => {
    const before = formatLog(model.log);
    const due = model.receive(msg);
    // A lower hint is as good, and a node that stores its commit index may apply sooner.
    const hint = reply?.matchIndex ?? NaN;
    if (!due.ok && hint >= 0 && hint < due.matchIndex) due.matchIndex = hint;
    everCommitted = Math.max(everCommitted, model.commit);
    if (crashes) model.commit = 0;
    const count = Math.max(model.commit, Math.min(applied, everCommitted));
    const expected = formatAnswer(due, formatLog(model.log.slice(0, count)));
    holds(text === expected, `with ${before} in n0's log`, expected, text);
  };
}

const LOGS: Terms[] = [[], [1], [1, 1, 1], [1, 2], [1, 2, 2], [3]];
export const ballots = LOGS.flatMap((own) => LOGS.map((candidate) => ({ own, candidate })));
const lastOf = (log: Terms) => ({ lastLogIndex: log.length, lastLogTerm: log.at(-1) ?? 0 });

export function votesByLog(node: Node, { own, candidate }: (typeof ballots)[number]): void {
  /** n0 crashes right after each vote. */
  const asks = (peer: string, term: number, log: Terms, granted: boolean, when: string): void => {
    node.crash().boot().crashOn("send");
    node.recv(peer, { type: "requestVote", term, candidate: peer, ...lastOf(log) });
    const what = `the vote of n0, with the log ${formatLog(own)}, for ${peer} with ${formatLog(log)} ${when}`;
    equal(take(node, "vote", peer), [{ type: "vote", term: 5, granted }], what);
  };
  const rank = (log: Terms): number => 10 * (log.at(-1) ?? 0) + log.length;
  const isFit = rank(candidate) >= rank(own);
  node.recv("n1", appendOf(3, own));
  asks("n2", 5, candidate, isFit, "in term 5, after a restart");
  asks("n1", 4, [3, 3], false, "in term 4, after a request of term 5 and a restart");
  asks(
    "n1",
    5,
    [3, 3],
    !isFit,
    `in term 5, after it ${isFit ? "voted for" : "refused"} n2 and restarted`,
  );
  asks("n2", 5, candidate, isFit, "in term 5, asked again");
  if (own.length === 0) return;
  node.crash().boot();
  for (let term = 10; term < 40; term += 10) {
    node.recv("n2", { type: "requestVote", term, candidate: "n2", ...lastOf([]) }).advance(100);
  }
  const [{ lastLogIndex, lastLogTerm } = {}] = take(node, "requestVote");
  const what = `n0's own requestVote, due within 300 ms although it refuses a candidate every 100 ms`;
  equal(lastLogIndex === undefined ? "none" : { lastLogIndex, lastLogTerm }, lastOf(own), what);
}
