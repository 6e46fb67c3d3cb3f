/** Chats on a network that delays, reorders and duplicates, but loses nothing. */
import fc from "fast-check";
import { arbScenario, scenario } from "kata/harness";
import type { Request } from "../../../katas/consensus/causal-broadcast/stub.ts";

export const post = (id: string): Request => ({ type: "broadcast", id });

/** The IDs are letters in no particular order, so sorting by them does not help. */
const posts = fc
  .uniqueArray(fc.record({ at: fc.nat(600), node: fc.nat(6), letter: fc.nat(25) }), {
    minLength: 1,
    maxLength: 14,
    size: "max",
    selector: ({ letter }) => letter,
  })
  .map((drawn) =>
    drawn.map(({ at, node, letter }, client) => {
      return { at, client, node, req: post(String.fromCodePoint(97 + letter)) };
    }),
  );

export const chats = arbScenario<Request>({
  nodes: [2, 3, 3, 4, 7],
  profile: {
    like: "weather",
    jitter: [0, 300],
    dup: [0, 300],
    drop: 0,
    crash: 0,
    length: 1_000,
    settle: 10_000,
  },
  ops: posts,
  faults: ["hold", "dup", "skew"],
});

const slowQuestion = (nodes: number) =>
  scenario<Request>(nodes).hold("n0", "n2", { forMs: 500 }).request(10, "n0", post("question"));

export const overtaken = slowQuestion(3).request(50, "n1", post("answer"));

export const stories = [
  overtaken,
  overtaken.duplicate("n1", "n2", { afterMs: 10 }).duplicate("n0", "n1", { afterMs: 900 }),
  // The answer follows two posts that do not follow each other.
  slowQuestion(4).request(12, "n3", post("hello")).request(50, "n1", post("answer")),
  // n2 posts while it holds the answer back. At n3, its post must not wait for that answer.
  slowQuestion(4)
    .hold("n1", "n3", { forMs: 800 })
    .request(50, "n1", post("answer"))
    .request(100, "n2", post("hello")),
  scenario<Request>(2, { healAt: 9_000 })
    .delay("n0", "n1", { byMs: 8_000 })
    .requests(10, "n0", [post("first"), post("second")], { everyMs: 20 }),
  // IDs that are empty or look alike wait behind a post, and one of them comes twice.
  slowQuestion(3)
    .requests(50, "n1", ["", "0", "a", "A", "1", "01"].map(post), { everyMs: 10 })
    .duplicate("n1", "n2", { afterMs: 900 }),
];

const many = (name: string): Request[] => Array.from({ length: 150 }, (_, i) => post(name + i));

/** n0 and n1 take turns, and all 300 posts wait at n2 for the first. A copy of it comes last. */
export const backlog = scenario<Request>(3, { healAt: 9_000 })
  .delay("n0", "n2", { byMs: 7_000 })
  .duplicate("n0", "n1", { afterMs: 8_000 })
  .requests(0, "n0", many("q"), { everyMs: 40 })
  .requests(20, "n1", many("a"), { everyMs: 40 });
