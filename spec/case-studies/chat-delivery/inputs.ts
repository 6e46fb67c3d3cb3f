/** Chats in bad weather. n0 is the server. */
import fc from "fast-check";
import { arbScenario, scenario, type Scenario } from "kata/harness";
import type { Request } from "../../../katas/case-studies/chat-delivery/stub.ts";

const post = (id: string): Request => ({ type: "post", id });
const read: Request = { type: "read" };
const SETTLE_MS = 10_500;

/** The IDs are letters in no particular order, so sorting by them does not help. */
function chatsWith(hasReads: boolean, profile: object, faults: ("crash" | "cut")[]) {
  const step = fc.tuple(fc.nat(25), fc.nat(1_500), fc.nat(11), fc.boolean());
  const steps = fc.uniqueArray(step, { minLength: 1, maxLength: 8, selector: ([id]) => id });
  const setting = arbScenario<Request>({
    nodes: [3, 4, 5],
    profile: { like: "weather", length: 2_000, settle: SETTLE_MS, ...profile },
    faults,
    maxFaults: 3,
    maxDown: (nodes) => nodes,
  });
  return fc.tuple(setting, steps).map(([drawn, list]): Scenario<Request, null> => {
    const ops = list.map(([letter, at, phone, isRead]) => {
      const node = 1 + (phone % (drawn.nodes - 1));
      const req = hasReads && isRead ? read : post(String.fromCodePoint(97 + letter));
      return { at, client: node, node, req };
    });
    return { ...drawn, ops };
  });
}

export const posting = chatsWith(false, {}, ["crash", "cut"]);
export const reading = chatsWith(true, {}, ["crash", "cut"]);
export const calmChats = chatsWith(true, { like: "calm" }, []);

const chat = (nodes: number, healAt: number) =>
  scenario<Request>(nodes, { healAt, settle: SETTLE_MS });
const hi = (nodes: number, healAt: number) => chat(nodes, healAt).request(10, "n1", post("hi"));

export const twoPosts = hi(3, 200).request(100, "n1", post("bye"));
export const readOnce = hi(3, 300).request(150, "n2", read);
export const authorLeaves = hi(3, 100).crash("n1", { at: 40 });
export const example = scenario(readOnce.drop("n0", "n2"), { settle: 1_000 });

export const postStories = [
  hi(3, 500)
    .partition("n1", { forMs: 400 })
    .request(50, "n1", post("bye"))
    .crash("n1", { at: 100, forMs: 10 }),
  // The server restarts while the author still has no answer.
  hi(3, 3_000).cut("n0", "n1", { forMs: 2_500 }).crash("n0", { at: 100, forMs: 10 }),
  twoPosts.partition("n2", { forMs: 80 }),
  hi(3, 200).request(10, "n2", post("hello")),
  hi(4, 200).crash("n3"),
  // The server restarts on a log whose IDs and positions sort differently as text and as numbers.
  chat(3, 2_000)
    .partition("n1", { forMs: 100 })
    .partition("n2", { forMs: 1_900 })
    .requests(0, "n1", ["7", "3", "10", "1", "01", "0", "a", "A", "ab", "9", "é", "b"].map(post), {
      everyMs: 1,
    })
    .crash("n0", { at: 1_500, forMs: 10 }),
  // A backoff must not outlast the 10 s that follow a long outage.
  ...[70_000, 100_000].map((forMs) => hi(3, forMs).partition("n1", { forMs })),
];

export const tickStories = [
  authorLeaves.partition("n1", { forMs: 90 }),
  hi(4, 500).partition("n3", { forMs: 400 }).request(150, ["n2", "n3"], read),
  readOnce.request(200, "n1", post("bye")),
  readOnce.partition("n2", { at: 120, forMs: 150 }).crash("n2", { at: 200, forMs: 10 }),
  hi(3, 3_000).request(150, "n2", read).crash("n1", { at: 500, forMs: 10 }),
  // n2 reads while its own post is still in the outbox, and before it has seen that of n1.
  hi(3, 500)
    .partition("n2", { forMs: 400 })
    .request(50, "n2", post("hello"))
    .request(100, "n2", read),
];

const many = Array.from({ length: 300 }, (_, i) => post(`p${i}`));

/** 300 posts wait in an outbox, and then for a phone that is away. */
export const backlog = scenario(chat(3, 4_000), { limits: { events: 200_000 } })
  .partition("n1", { forMs: 400 })
  .partition("n2", { forMs: 1_500 })
  .requests(0, "n1", many, { everyMs: 1 });
