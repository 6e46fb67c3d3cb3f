/** Budgets of `notification-dispatcher`: what is kept of pushes that have ended. */
import { defineBench, drainMicrotasks } from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/notification-dispatcher/stub.ts";

export const bench = defineBench<typeof Stub>("notification-dispatcher", {
  memory: [
    {
      id: "ended-pushes",
      rule: 7,
      what: "per delivered push, each with its own user and key",
      elements: 10_000,
      maxBytes: 40,
      fill: async ({ Dispatcher }) => {
        const scheduler = new VirtualScheduler(drainMicrotasks);
        const dispatcher = new Dispatcher({
          scheduler,
          baseMs: 1,
          profileOf: () => ({ tokens: ["phone"], mutedTopics: [], quietUntilMs: 0 }),
          send: async () => "ok",
          onTokenGone: () => undefined,
        });
        const pending: Promise<unknown>[] = [];
        for (let i = 0; i < 10_000; i += 1) {
          const names = { userId: `user ${i}`, collapseKey: `key ${i}` };
          pending.push(dispatcher.submit({ ...names, topic: "news", body: "", ttlMs: 10 }));
          if (i % 100 === 99) await Promise.all([...pending.splice(0), scheduler.advance(20)]);
        }
        return dispatcher;
      },
    },
  ],
});
