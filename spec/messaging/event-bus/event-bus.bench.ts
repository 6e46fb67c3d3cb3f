/** Budgets of `event-bus`: how long events wait beside failing keys, and what is kept. */
import { defineBench, drainMicrotasks, type CallCounter } from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/messaging/event-bus/stub.ts";

const options = { name: "mail", types: ["order"], concurrency: 4, retries: 3, backoffMs: 501 };

export const bench = defineBench<typeof Stub>("event-bus", {
  counts: [
    {
      id: "healthy-wait",
      rule: 4,
      what: "virtual ms that 300 events wait beside 8 failing keys",
      maxRatio: 1.2,
      run: async ({ EventBus }, counter: CallCounter) => {
        const time = new VirtualScheduler(drainMicrotasks);
        const bus = new EventBus(time);
        bus.on(options, async ({ data }) => {
          if (data === "healthy") counter.add("ms", time.now());
          await new Promise<void>((resolve) => time.after(10, resolve));
          if (data === "poison") throw new Error("down");
        });
        for (let i = 0; i < 8; i += 1) bus.publish({ type: "order", key: `p${i}`, data: "poison" });
        for (let i = 0; i < 300; i += 1)
          bus.publish({ type: "order", key: `k${i % 20}`, data: "healthy" });
        await time.runUntilIdle();
      },
    },
  ],
  memory: [
    {
      id: "past-keys",
      rule: 8,
      what: "per key whose events are done",
      elements: 10_000,
      maxBytes: 20,
      fill: async ({ EventBus }) => {
        const time = new VirtualScheduler(drainMicrotasks);
        const bus = new EventBus(time);
        bus.on(options, () => {});
        for (let i = 0; i < 10_000; i += 1) {
          bus.publish({ type: "order", key: `order-${i}`, data: i });
          if (i % 10 === 9) await Promise.all([bus.idle(), time.runUntilIdle()]);
        }
        return bus;
      },
    },
  ],
});
