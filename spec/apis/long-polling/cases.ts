import { awkward, drainMicrotasks, equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/apis/long-polling/stub.ts";

type Subject = Pick<typeof Stub, "LongPollHub">;

/** Time stands still. */
const scheduler: Stub.Scheduler = { now: () => 0, after: () => () => {} };

export function crowdCases({ LongPollHub }: Subject): WorkedCases {
  return {
    "1,100 clients wait for one message": async () => {
      const hub = new LongPollHub({ scheduler, retain: 1, maxBatch: 1 });
      const polls = Array.from(upTo(awkward.PAST_CAPS.items), (i) => hub.poll(`c${i}`, 0, 10));
      await drainMicrotasks();
      equal(hub.waiting, polls.length, "waiting, before the message");
      hub.publish("x");
      await drainMicrotasks();
      equal(hub.waiting, 0, "waiting, after the message");
    },
  };
}

export function logCases({ LongPollHub }: Subject): WorkedCases {
  return {
    "retain and maxBatch are 130,000, and a client at cursor 1 polls after 130,001 messages":
      async () => {
        const size = 130_000;
        const hub = new LongPollHub({ scheduler, retain: size, maxBatch: size });
        for (const i of upTo(size + 1)) hub.publish(`m${i + 1}`);
        const { messages, cursor, reset } = await hub.poll("a", 1, 0);
        equal(
          [messages.length, cursor, reset],
          [size, size + 1, false],
          "[messages.length, cursor, reset]",
        );
        const wrong = messages.findIndex(({ seq, body }, i) => seq !== i + 2 || body !== `m${seq}`);
        if (wrong >= 0)
          equal(messages[wrong], { seq: wrong + 2, body: `m${wrong + 2}` }, `messages[${wrong}]`);
      },
    "a body has blanks around it, has a combining accent, or is 70,000 characters long":
      async () => {
        const hub = new LongPollHub({ scheduler, retain: 1, maxBatch: 1 });
        for (const [cursor, body] of [" x\n", "e\u0301", "x".repeat(70_000)].entries()) {
          hub.publish(body);
          const [message] = (await hub.poll("a", cursor, 0)).messages;
          equal(message?.body.length, body.length, `the length of body ${cursor + 1}`);
        }
      },
  };
}
