/** Worked cases for `fault-tolerant-queue`: sizes and values that its generators do not reach. */
import { awkward, equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/messaging/fault-tolerant-queue/stub.ts";

type Answer = { ok?: boolean; id?: string; body?: string; receipt?: string; empty?: boolean };
type Ask = (request: Stub.Request, afterMs?: number, commitMs?: number) => Answer;

const DEQUEUE: Stub.Request = { type: "dequeue" };
const enqueue = (id: string): Stub.Request => ({ type: "enqueue", id, body: id });
const ack = ({ receipt = "" }: Answer): Stub.Request => ({ type: "ack", receipt });

/** One node on a log that loses nothing, which is fast enough for thousands of requests. */
function open(createNode: typeof Stub.createNode): Ask {
  let [nowMs, tickets, index, draws] = [0, 0, 0, 0];
  const commands: string[] = [];
  const replies = new Map<string, Answer>();
  const node = createNode(
    {
      id: "n0",
      now: () => nowMs,
      random: () => ((draws += 1) * Math.SQRT2) % 1,
      append: (command) => void commands.push(JSON.stringify(command)),
      reply: (ticket, value) => void replies.set(ticket, { ...value }),
    },
    { visibilityMs: 1_000 },
  );
  return (request, afterMs = 0, commitMs = 0) => {
    const ticket = `t${(tickets += 1)}`;
    nowMs += afterMs;
    node.onRequest(ticket, { ...request });
    nowMs += commitMs;
    while (commands.length > 0) node.onCommit((index += 1), JSON.parse(commands.shift()!) as never);
    equal(replies.has(ticket), true, `whether the committed ${request.type} is answered`);
    return replies.get(ticket)!;
  };
}

export function receiptCases({ createNode }: Pick<typeof Stub, "createNode">): WorkedCases {
  return {
    "messages with similar IDs are leased in one millisecond, the first again later, and the others acked late":
      () => {
        const ask = open(createNode);
        const ids = ["a", "A", "a1", "10", "9", "order:1", "order-1", "order/1"];
        for (const id of ids) ask(enqueue(id));
        equal(
          ask(ack({ receipt: "" })).ok,
          false,
          "an ack with an empty receipt, before any dequeue",
        );
        const leases = ids.map(() => ask(DEQUEUE));
        equal(
          leases.map(({ id }) => id),
          ids,
          "the IDs that are dequeued",
        );
        equal(new Set(leases.map(({ receipt }) => receipt)).size, ids.length, "different receipts");
        equal(ask(DEQUEUE, 1_500).id, "a", "the dequeue after the leases are over");
        for (const lease of leases.toReversed())
          equal(
            ask(ack(lease)).ok,
            lease.id !== "a",
            `the ack with the first receipt of ${lease.id}`,
          );
      },
    "1,100 messages are enqueued and acked, and the first is enqueued again after 40 days": () => {
      const ask = open(createNode);
      for (const i of upTo(1_100)) ask(enqueue(`m${i}`));
      for (const _ of upTo(1_100)) equal(ask(ack(ask(DEQUEUE))).ok, true, "the ack of each");
      ask(enqueue("m0"), awkward.PAST_CAPS.ms);
      equal(ask(DEQUEUE).empty, true, "whether the queue is empty");
    },
    "m11, m1 and m are each delivered 12 times, and acked with every older receipt first": () => {
      const ask = open(createNode);
      const older: Answer[] = [];
      for (const id of ["m11", "m1", "m"]) {
        ask(enqueue(id));
        for (const _ of upTo(11)) older.push(ask(DEQUEUE, 1_000));
        const newest = ask(DEQUEUE, 1_000);
        for (const lease of older)
          equal(ask(ack(lease)).ok, false, `an old receipt of ${lease.id}, while ${id} is leased`);
        equal(ask(ack(newest)).ok, true, `the ack with the newest receipt of ${id}`);
        older.push(newest);
      }
    },
    "an ID is enqueued again with another body: before, during and after a lease": () => {
      const ask = open(createNode);
      ask(enqueue("a"));
      for (const afterMs of [0, 500, 1_500]) {
        ask({ type: "enqueue", id: "a", body: "other" }, afterMs);
        equal(ask(DEQUEUE, 1_000).body, "a", "the body of the next delivery");
      }
    },
  };
}

export function patienceCases({ createNode }: Pick<typeof Stub, "createNode">): WorkedCases {
  return {
    "an enqueue takes 40 days to commit, and its message is dequeued 1,100 times, a lease apart":
      () => {
        const ask = open(createNode);
        ask(enqueue("a"), 0, awkward.PAST_CAPS.ms);
        for (const i of upTo(1_100))
          equal(ask(DEQUEUE, 1_000).id, "a", `the ID of delivery ${i + 1}`);
      },
  };
}
