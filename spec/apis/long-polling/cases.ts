import { awkward, drainMicrotasks, equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/apis/long-polling/stub.ts";

export function crowdCases({ LongPollHub }: Pick<typeof Stub, "LongPollHub">): WorkedCases {
  return {
    "1,100 clients wait for one message": async () => {
      const hub = new LongPollHub({
        scheduler: { now: () => 0, after: () => () => {} },
        retain: 1,
        maxBatch: 1,
      });
      const polls = Array.from(upTo(awkward.PAST_CAPS.items), (i) => hub.poll(`c${i}`, 0, 10));
      await drainMicrotasks();
      equal(hub.waiting, polls.length, "waiting, before the message");
      hub.publish("x");
      await drainMicrotasks();
      equal(hub.waiting, 0, "waiting, after the message");
    },
  };
}
