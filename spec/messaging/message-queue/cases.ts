/** Worked cases for `message-queue`: sizes and values that its generators do not reach. */
import { equal, neighbors, stringify, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/messaging/message-queue/stub.ts";

export function crowdCases({ MessageQueue }: Pick<typeof Stub, "MessageQueue">): WorkedCases {
  return {
    "6,000 delayed messages become ready together, are received, and die together": () => {
      const clock = new VirtualClock();
      const deadLetter = new MessageQueue<number>({ clock });
      const queue = new MessageQueue({ clock, visibilityMs: 10, maxReceives: 1, deadLetter });
      for (const i of upTo(6_000)) queue.send(i, { delayMs: 5 });
      clock.set(5);
      equal(queue.counts().ready, 6_000, "ready messages");
      for (const i of upTo(600))
        equal(queue.receive(10)[0]?.body, 10 * i, "the first of the next ten");
      clock.set(15);
      equal(queue.counts().inFlight, 0, "messages in flight after the deadline");
      equal(deadLetter.counts().ready, 6_000, "dead letters");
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

export function backlogCases({ MessageQueue }: Pick<typeof Stub, "MessageQueue">): WorkedCases {
  return {
    "the numbers 0 to 65,999 are sent to a queue without limits": () => {
      const queue = new MessageQueue<number>({ clock: new VirtualClock() });
      const ids = Array.from(upTo(66_000), (i) => queue.send(i));
      equal(new Set(ids).size, 66_000, "different IDs");
      equal(queue.counts().ready, 66_000, "ready messages");
      equal(
        queue.receive(3).map(({ body }) => body),
        [0, 1, 2],
        "the bodies from receive(3)",
      );
    },
  };
}

export function lookalikeCases({ MessageQueue }: Pick<typeof Stub, "MessageQueue">): WorkedCases {
  return {
    "a string that differs a little from the only receipt is not valid": () => {
      const queue = new MessageQueue({ clock: new VirtualClock() });
      queue.send("A");
      const receipt = queue.receive()[0]?.receipt ?? "none";
      for (const other of ["", ...neighbors(receipt)]) {
        const answers = [queue.extend(other, 5), queue.nack(other), queue.ack(other)];
        equal(answers, [false, false, false], `extend, nack and ack with ${stringify(other)}`);
      }
    },
  };
}
