/** Worked cases for `event-bus`: sizes and values that its generators do not reach. */
import { drainMicrotasks, equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/messaging/event-bus/stub.ts";

export function crowdCases({ EventBus }: Pick<typeof Stub, "EventBus">): WorkedCases {
  return {
    "the same event object is published 1,100 times, and always fails": async () => {
      const scheduler = new VirtualScheduler(drainMicrotasks);
      const bus = new EventBus(scheduler);
      const [event, error] = [{ type: "order", key: "a", data: 1 }, new Error("down")];
      bus.on({ name: "mail", types: ["order"], concurrency: 2, retries: 0, backoffMs: 1 }, () =>
        Promise.reject(error),
      );
      for (const _ of upTo(1_100)) bus.publish(event);
      await scheduler.runUntilIdle();
      equal(bus.deadLetters().length, 1_100, "the number of dead letters");
    },
  };
}

export function departureCases({ EventBus }: Pick<typeof Stub, "EventBus">): WorkedCases {
  return {
    "a handler with free slots and a timeout has events of three keys, and unsubscribes in its first call":
      async () => {
        for (const ending of [undefined, new Promise<void>(() => {})]) {
          const scheduler = new VirtualScheduler(drainMicrotasks);
          const bus = new EventBus(scheduler);
          let attempts = 0;
          const unsubscribe: () => void = bus.on(
            {
              name: "mail",
              types: ["order"],
              concurrency: 3,
              retries: 1,
              backoffMs: 1,
              timeoutMs: 50,
            },
            () => {
              attempts += 1;
              unsubscribe();
              return ending;
            },
          );
          for (const key of ["a", "b", "c"]) bus.publish({ type: "order", key, data: 1 });
          await scheduler.advance(0);
          equal([attempts, scheduler.pending], [1, 0], "[attempts, timers that are still set]");
        }
      },
  };
}
