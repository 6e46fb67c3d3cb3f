/** Writes over a bad link. n0 sends, and n1 receives. */
import fc from "fast-check";
import { arbScenario, FRAGILE_TEXT, scenario, type Scenario } from "kata/harness";
import type { Options, Request } from "../../../katas/networking/reliable-transport/stub.ts";

type Setup = Pick<Options, "window" | "initialTimeoutMs" | "maxTimeoutMs">;
export type Story = Scenario<Request, Setup>;

export const optionsOf = ({ setup }: Story): Options => ({
  sender: "n0",
  receiver: "n1",
  ...setup!,
});

const write = (text: string): Request => ({ type: "write", text });
/** Enough for one repair for each timeout. */
const SETTLE_MS = 10_000;

export const transfers = arbScenario<Request, Setup>({
  nodes: 2,
  profile: {
    like: "weather",
    jitter: [0, 200],
    drop: [0, 400],
    crash: 0,
    length: 1_500,
    settle: SETTLE_MS,
  },
  ops: {
    request: fc.constantFrom("a", "b", "c", "d", "e", FRAGILE_TEXT, "").map(write),
    min: 1,
    max: 12,
    to: 0,
    within: 400,
  },
  faults: ["cut", "hold", "dup"],
  maxFaults: 3,
  setup: fc.record({
    window: fc.constantFrom(2, 1, 3, 8),
    initialTimeoutMs: fc.constantFrom(100, 30),
    maxTimeoutMs: fc.constantFrom(500, 100),
  }),
});

function transfer(texts: Iterable<string>, window: number, healAt = 1_000) {
  const setup = { window, initialTimeoutMs: 100, maxTimeoutMs: 500 };
  const link = scenario<Request, Setup>(2, { setup, healAt, settle: SETTLE_MS });
  return link.requests(10, "n0", [...texts].map(write), { everyMs: 1 });
}

export const oneLoss = transfer("abc", 3).drop("n0", "n1", { nth: 1 });

export const stories = [
  oneLoss,
  transfer(["a", "", "a"], 2),
  transfer("a", 2).drop("n1", "n0").request(900, "n0", write("b")),
  transfer("abcd", 2).delay("n1", "n0", { byMs: 50 }).cut("n0", "n1", { at: 20, forMs: 200 }),
  transfer("ab", 1).drop("n0", "n1").drop("n0", "n1", { nth: 2 }),
  transfer("a", 2, 40_000).partition("n1", { forMs: 39_000 }).request(30_000, "n0", write("b")),
  // Limits that doubling does not land on, up to more than a minute.
  ...(
    [
      [49, 343],
      [13, 13],
      [7_001, 70_001],
    ] as const
  ).map(([initialTimeoutMs, maxTimeoutMs]) =>
    scenario(transfer("abc", 2, 6 * maxTimeoutMs).partition("n1", { forMs: 3 * maxTimeoutMs }), {
      setup: { window: 2, initialTimeoutMs, maxTimeoutMs },
    }),
  ),
];

const many = Array.from({ length: 300 }, (_, i) => `t${i}`);

/** 300 segments wait behind a gap, or for the window. */
export const backlogs = [400, 4, 100].map((window) => {
  const link = transfer(many, window);
  // One ack frees the whole window, and the first segment turns up again after all others.
  const story = window < 400 ? link.delay("n0", "n1", { byMs: 800 }) : link.drop("n0", "n1");
  return scenario(story, { setup: { window, initialTimeoutMs: 400, maxTimeoutMs: 500 } });
});
