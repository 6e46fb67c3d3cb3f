/** Scripts for a single node that has a past: other transactions, or a long wait. */
import type { Script } from "kata/harness";
import type { Does, Setup, Step } from "./play-steps.ts";

const script = (node: Setup["node"], steps: Does[]): Script<Setup, Step> => ({
  setup: { node, nodes: 2, voteTimeoutMs: 300, retryMs: 100, refuses: [] },
  steps: steps.map((does) => ({ does })),
});

const voting = (tx: string): Does[] => [["begin", tx]];
const aborted = (tx: string): Does[] => [["inquire", "n1", tx]];
const committed = (tx: string): Does[] => [...voting(tx), ["all vote yes", tx]];
const acknowledged = (tx: string): Does[] => [...committed(tx), ["ack", "n1", tx]];
const RESTART: Does[] = [["crash and boot"], ["wait", 100], ["wait", 100]];
const LONG_WAIT: Does[] = [
  ["wait", 110_000],
  ["wait", 100],
];

export const coordinatorHistories: Script<Setup, Step>[] = [
  ...[voting, aborted, committed, acknowledged].flatMap((other) => [
    [...other("a"), ...committed("b"), ...other("c"), ...RESTART],
    [...other("a"), ...LONG_WAIT, ["inquire", "n1", "a"] as const, ...voting("a")],
  ]),
  [
    ...committed("a"),
    ...Array.from({ length: 300 }, (_, i) => acknowledged(`t${i}`)).flat(),
    ...RESTART,
  ],
].map((steps) => script("n0", steps));

export const participantHistories: Script<Setup, Step>[] = (["commit", "abort"] as const).map(
  (outcome) =>
    script("n1", [
      ["prepare", "a"],
      ["prepare", "b"],
      ["prepare", "c"],
      ["decision", "a", outcome],
      ["decision", "c", outcome],
      ...RESTART,
      ...LONG_WAIT,
      ["prepare", "a"],
    ]),
);
