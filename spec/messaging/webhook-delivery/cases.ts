/** Worked cases for `webhook-delivery`: sizes and values that its generators do not reach. */
import { drainMicrotasks, equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualScheduler } from "kata/kit";
import type * as Stub from "../../../katas/messaging/webhook-delivery/stub.ts";

const SHOP: Stub.Subscriber = { id: "shop", url: "old", secret: "old" };
const USUAL = {
  sign: (secret: string): string => secret,
  onDead: (): void => {},
  parallel: 100,
  timeoutMs: 500,
  retryMs: [10],
};

export function backlogCases({ Webhooks }: Pick<typeof Stub, "Webhooks">): WorkedCases {
  return {
    "12,000 events are published for a subscriber with 100 slots that does not answer":
      async () => {
        const scheduler = new VirtualScheduler(drainMicrotasks);
        let posts = 0;
        const webhooks = new Webhooks({
          ...USUAL,
          scheduler,
          post: () => new Promise(() => void (posts += 1)),
        });
        webhooks.subscribe({ ...SHOP });
        for (const i of upTo(12_000)) webhooks.publish({ id: `E${i}`, body: "{}" });
        await scheduler.advance(0);
        equal([posts, webhooks.pending("shop")], [100, 12_000], "[posts, pending]");
      },
  };
}

export function changeCases({ Webhooks }: Pick<typeof Stub, "Webhooks">): WorkedCases {
  return {
    "only the secret or only the URL changes before a retry, and another subscriber keeps both":
      async () => {
        for (const changed of [
          { ...SHOP, secret: "renewed" },
          { ...SHOP, url: "renewed" },
        ]) {
          const scheduler = new VirtualScheduler(drainMicrotasks);
          const retries: string[] = [];
          const webhooks = new Webhooks({
            ...USUAL,
            scheduler,
            post: async ({ url, signature }) => {
              if (scheduler.now() > 0) retries.push(`${url}, ${signature}`);
              return 500;
            },
          });
          for (const id of ["shop", "Shop"]) webhooks.subscribe({ ...SHOP, id });
          webhooks.publish({ id: "A", body: "{}" });
          await scheduler.advance(5);
          webhooks.subscribe(changed);
          await scheduler.advance(5);
          equal(
            retries.toSorted(),
            ["old, old", `${changed.url}, ${changed.secret}`],
            "the URL and the secret of each retry",
          );
        }
      },
  };
}
