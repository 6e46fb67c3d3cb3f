/** Worked cases for `outbox-relay`: sizes and values that its generators do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/messaging/outbox-relay/stub.ts";
import { Tables } from "./tables.ts";

const dbOn = (tables: Tables): Stub.Db => ({ transaction: async (body) => tables.transact(body) });

export function backlogCases({
  OutboxRelay,
  enqueue,
}: Pick<typeof Stub, "OutboxRelay" | "enqueue">): WorkedCases {
  return {
    "many keys have two messages each, in turns, and only the last key's publishes succeed":
      async () => {
        for (const keys of [3, 550]) {
          const tables = new Tables();
          for (const i of upTo(2 * keys))
            tables.transact((tx) => enqueue(tx, { id: `m${i}`, key: `k${i % keys}`, body: i }));
          const outage = new Error("down");
          let publishes = 0;
          const publish = async ({ key }: Stub.Message): Promise<void> => {
            publishes += 1;
            if (key !== `k${keys - 1}`) throw outage;
          };
          const relay = new OutboxRelay({
            db: dbOn(tables),
            broker: { publish },
            clock: new VirtualClock(),
            owner: "A",
            batch: 2 * keys,
            leaseMs: 100,
          });
          equal(
            [await relay.tick(), publishes],
            [2, keys + 1],
            `[result, calls of publish] of a tick with ${keys} keys and a batch of ${2 * keys}`,
          );
        }
      },
  };
}

export function inboxCases({ Inbox }: Pick<typeof Stub, "Inbox">): WorkedCases {
  return {
    "with keep 1,100, that many IDs are handled, and the first comes again with another key and body":
      async () => {
        const inbox = new Inbox({ db: dbOn(new Tables()), consumer: "mail", keep: 1_100 });
        for (const i of upTo(1_100))
          equal(
            await inbox.handle({ id: `m${i}`, key: "a", body: 1 }, () => {}),
            true,
            "handle of a new ID",
          );
        equal(
          await inbox.handle({ id: "m0", key: "b", body: 2 }, () => {}),
          false,
          "handle of the first ID",
        );
      },
  };
}
