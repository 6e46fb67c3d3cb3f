/** What n0 commits as a leader, with the spec playing its peers. */
import fc from "fast-check";
import { verbatim, type Script } from "kata/harness";
import { appliedBy, formatLog, putOf, told, type Node } from "./model.ts";
import { elect } from "./takeover.ts";

type Draft = readonly [
  kind: "ok" | "put" | "late" | "refused" | "wins",
  peer: number,
  back: number,
];
type Step = { play: (node: Node) => unknown; applied: string };

/** Each step carries what must be applied after it, by figure 2 of the paper read literally. */
function scriptOf(nodes: number, drafts: readonly Draft[]): Script<{ nodes: number }, Step> {
  let [term, commit, log] = [0, 0, [] as number[]];
  let held = new Map<string, number>();
  const steps = [["wins", 0, 0] as const, ...drafts].map(([kind, number, back]): Step => {
    const [peer, matchIndex] = [`n${1 + (number % (nodes - 1))}`, Math.max(0, log.length - back)];
    if (kind === "wins")
      [term, held, log] = [
        term + 2,
        new Map(),
        [...log.slice(0, Math.max(commit, matchIndex)), term + 1],
      ];
    if (kind === "put") log = [...log, term];
    if (kind === "ok") held.set(peer, Math.max(held.get(peer) ?? 0, matchIndex));
    for (let index = commit + 1; index <= log.length; index += 1) {
      const copies = 1 + [...held.values()].filter((last) => last >= index).length;
      if (2 * copies > nodes && log[index - 1] === term) commit = index;
    }
    const [now, own, applied] = [term, log, `applied ${formatLog(log.slice(0, commit))}`];
    const step = (text: string, play: Step["play"]): Step => told(text, { play, applied });
    if (kind === "wins")
      return step(`n0 gets the log ${formatLog(log)}, then wins t${term}`, (node) =>
        elect(node, now, own),
      );
    if (kind === "put")
      return step(`a put becomes ${log.length}:t${term}`, (node) =>
        node.request(putOf(own.length, now)),
      );
    // A refusal cannot be about the last entry, and only a leader that was deposed gets late replies.
    const reply = {
      type: "appendReply",
      term: kind === "late" ? term - 2 : term,
      ok: kind !== "refused",
    };
    const match = reply.ok ? matchIndex : Math.max(0, matchIndex - 1);
    const text = `${peer} replies t${reply.term} ${reply.ok ? "ok" : "refused"}, match ${match}`;
    return step(text, (node) => node.recv(peer, { ...reply, matchIndex: match }));
  });
  return { setup: { nodes }, steps };
}

const kinds = fc.constantFrom<Draft[0]>("ok", "put", "ok", "ok", "put", "late", "refused", "wins");
export const reigns = fc
  .tuple(
    fc.constantFrom(3, 5, 4),
    fc.array(fc.tuple(kinds, fc.nat(3), fc.nat(2)), { maxLength: 20, size: "max" }),
  )
  .map(([nodes, drafts]) => scriptOf(nodes, drafts));

const PUT: Draft = ["put", 0, 0];
export const rareReigns = [
  // What n1 confirmed in an earlier term has been overwritten since.
  scriptOf(5, [PUT, PUT, ["ok", 0, 0], ["wins", 0, 2], PUT, ["ok", 1, 0]]),
  // Index 10 sorts before index 9 as text.
  scriptOf(3, [...Array.from({ length: 9 }, () => PUT), ["ok", 0, 1], ["ok", 1, 0]]),
  // A late confirmation or refusal takes back nothing that n1 has confirmed.
  ...(["ok", "refused"] as const).map((late) =>
    scriptOf(5, [PUT, ["ok", 0, 0], [late, 0, 1], ["ok", 1, 0]]),
  ),
];

type Player = (step: Step) => unknown;
export const playLeader =
  (node: Node): Player =>
  (step) => {
    step.play(node);
    return verbatim(`applied [${appliedBy(node).join(" ")}]`);
  };
export const modelLeader = (): Player => (step) => verbatim(step.applied);
