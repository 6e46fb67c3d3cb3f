/** Worked cases for `message-queue`: sizes and values that its generators do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/messaging/message-queue/stub.ts";

export function crowdCases({ MessageQueue }: Pick<typeof Stub, "MessageQueue">): WorkedCases {
  return {
    "12,000 delayed messages become ready together, are received, and die together": () => {
      const clock = new VirtualClock();
      const deadLetter = new MessageQueue<number>({ clock });
      const queue = new MessageQueue({ clock, visibilityMs: 10, maxReceives: 1, deadLetter });
      for (const i of upTo(12_000)) queue.send(i, { delayMs: 5 });
      clock.set(5);
      equal(queue.counts().ready, 12_000, "ready messages");
      for (const i of upTo(1_200))
        equal(queue.receive(10)[0]?.body, 10 * i, "the first of the next ten");
      clock.set(15);
      equal(queue.counts().inFlight, 0, "messages in flight after the deadline");
      equal(deadLetter.counts().ready, 12_000, "dead letters");
    },
  };
}

export function receiptCases({ MessageQueue }: Pick<typeof Stub, "MessageQueue">): WorkedCases {
  return {
    "one message is received 1,100 times": () => {
      const clock = new VirtualClock();
      const queue = new MessageQueue({ clock, visibilityMs: 10 });
      queue.send("A");
      const receipts = new Set<unknown>();
      for (const i of upTo(1_100)) {
        clock.advance(10);
        const [message] = queue.receive();
        equal(message?.receives, i + 1, "receives");
        receipts.add(message?.receipt);
      }
      equal(receipts.size, 1_100, "different receipts");
    },
  };
}
