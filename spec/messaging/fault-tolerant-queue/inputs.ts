/** Producers, consumers with different habits, and faults. */
import fc from "fast-check";
import { FRAGILE_TEXT, scenario, type ClientOp, type Scenario } from "kata/harness";
import type { Request } from "../../../katas/messaging/fault-tolerant-queue/stub.ts";
import { LOG, NODES } from "./log.ts";

export type Story = Scenario<Request, null>;
export const HEAL_MS = 3_000;
/** Every lease from before the faults ended has run out by then. */
export const DRAIN_MS = 4_500;
export const DRAINER = 0;
const DEQUEUE: Request = { type: "dequeue" };
const ODD_BODIES: Record<number, string> = { 2: "", 3: FRAGILE_TEXT };
const enqueue = (n: number): Request => ({
  type: "enqueue",
  id: `m${n}`,
  body: ODD_BODIES[n] ?? `b${n}`,
});

/** The ms before each of a consumer's acks, by its number: prompt, dead, slow, and repeating itself. */
const HABITS = [[20], [], [1_500], [20, 20]];

export function onClient(
  client: number,
  past: readonly ClientOp[],
): { node: number; req: Request; afterMs?: number } | null {
  const last = past.at(-1);
  const receiptOf = (op?: ClientOp) =>
    (op?.output as { receipt?: string } | null | undefined)?.receipt;
  // The consumer that repeats itself stays with its node.
  const node = (Number(last?.node.slice(1)) + (client % 4 === 3 ? 0 : 1)) % 3;
  const isDraining = client === DRAINER && past.length < 700;
  if (isDraining && (last?.input as Request | undefined)?.type === "ack")
    return { node, req: DEQUEUE };
  const receipt = receiptOf(isDraining ? last : past[0]);
  const afterMs = isDraining ? 1 : HABITS[client % 4]?.[past.length - 1];
  return receipt === undefined || afterMs === undefined
    ? null
    : { node, req: { type: "ack", receipt }, afterMs };
}

type Ask = readonly [at: number, node: number, req: Request, habit?: number];

const storyOf = (asks: readonly Ask[]) =>
  scenario<Request, null>(NODES, {
    healAt: HEAL_MS,
    settle: 10_000,
    ops: asks.map(([at, node, req, habit = 1], i) => ({
      at,
      node,
      req,
      client: 4 * (i + 1) + habit,
    })),
  });
const drained = (story: Story, at = DRAIN_MS): Story =>
  scenario(story, { healAt: HEAL_MS }).request(at, 0, DEQUEUE, { client: DRAINER });

/** Coarse, so that requests overlap, and some arrive just as a lease ends. */
const instants = fc
  .noBias(fc.tuple(fc.nat(9), fc.constantFrom(0, 0, 1, 100)))
  .map(([step, ms]) => 250 * step + ms);
const requests = fc.constantFrom(
  enqueue(1),
  DEQUEUE,
  DEQUEUE,
  DEQUEUE,
  enqueue(2),
  enqueue(1),
  DEQUEUE,
  enqueue(3),
  { type: "ack", receipt: "forged" } as const,
);
const asks = fc.array(fc.tuple(instants, fc.nat(2), requests, fc.nat(3)), {
  maxLength: 12,
  size: "max",
});
const faults = fc.tuple(
  fc.constantFrom("crash", "cut", "behind", "late"),
  fc.nat(2),
  instants,
  fc.constantFrom(8, 300, 700),
);

export const calmRuns = asks.map((list) => drained(storyOf(list)));
export const faultyRuns = fc
  .tuple(asks, fc.array(faults, { minLength: 1, maxLength: 4 }))
  .map(([list, drawn]) => {
    let story = storyOf(list);
    for (const [kind, node, at, forMs] of drawn) {
      // Crashes fall between an append and its commit.
      if (kind === "crash") story = story.crash(node, { at: at + 8, forMs });
      else if (kind === "cut") story = story.partition(node, { at, forMs });
      else
        story =
          kind === "late"
            ? story.hold(node, LOG, { at, forMs })
            : story.hold(LOG, node, { at, forMs });
    }
    return drained(story);
  });

/** A lease at its last millisecond and at its end, each with an ack that comes too late for it. */
export const leaseEnds = [1_099, 1_100].map((at) =>
  drained(
    storyOf([
      [0, 0, enqueue(1)],
      [50, 0, enqueue(2)],
      [100, 1, DEQUEUE, 2],
      [at, 2, DEQUEUE],
    ]),
  ),
);

/** The append of an enqueue is lost, or that of an ack. */
export const lostAppends = [0, 130].map((at) =>
  drained(
    storyOf([
      [0, 0, enqueue(1)],
      [100, 0, DEQUEUE, 3],
    ]).partition(0, { at, forMs: 50 }),
  ),
);

/** 300 messages, and the first message again after 30 s. */
const MANY = Array.from({ length: 300 }, (_, n) => enqueue(n));
const backlog = storyOf([
  [100, 1, DEQUEUE, 0],
  [30_000, 2, enqueue(0)],
]).requests(0, 0, MANY, { client: 1 });
export const longLife = drained(scenario(backlog, { healAt: HEAL_MS, settle: 45_000 }), 30_100);
export const example = storyOf([
  [0, 0, enqueue(1)],
  [50, 1, DEQUEUE, 0],
]);
