/** Worked cases for `outbox-relay`: sizes and values that its generators do not reach. */
import { awkward, equal, stringify, upTo, type WorkedCases } from "kata/harness";
import { play } from "kata/harness/async";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/messaging/outbox-relay/stub.ts";
import { Tables } from "./tables.ts";

type Subject = Pick<typeof Stub, "OutboxRelay" | "enqueue">;

const dbOn = (tables: Tables): Stub.Db => ({ transaction: async (body) => tables.transact(body) });

function openRelay(
  { OutboxRelay }: Subject,
  tables: Tables,
  publish: Stub.Broker["publish"],
  { owner = "A", batch = 100 } = {},
): Stub.OutboxRelay {
  const [db, clock] = [dbOn(tables), new VirtualClock()];
  return new OutboxRelay({ db, broker: { publish }, clock, owner, batch, leaseMs: 100 });
}

export function ownerCases(subject: Subject): WorkedCases {
  return {
    "a relay ticks while another with a similar name is publishing the only message": async () => {
      for (const [owner, rival] of [
        ["relay-1", "relay-10"],
        ["relay-10", "relay-1"],
        ["a", "A"],
      ] as const) {
        await play(async ({ idle }) => {
          const tables = new Tables();
          tables.transact((tx) => subject.enqueue(tx, { id: "m1", key: "a", body: 1 }));
          const publishers: string[] = [];
          for (const name of [owner, rival]) {
            const hang = (): Promise<void> => new Promise(() => void publishers.push(name));
            openRelay(subject, tables, hang, { owner: name })
              .tick()
              .catch(() => {});
            await idle();
          }
          equal(publishers, [owner], "the relays that published it");
        });
      }
    },
  };
}

export function backlogCases(subject: Subject): WorkedCases {
  const { enqueue } = subject;
  return {
    "12,000 messages have one key, and a relay ticks after every 70": async () => {
      const tables = new Tables();
      let published = 0;
      let misplaced: string | undefined;
      const relay = openRelay(subject, tables, async ({ id }) => {
        if (id !== `m${published++}`) misplaced ??= id;
      });
      for (const i of upTo(awkward.PAST_CAPS.batch)) {
        tables.transact((tx) => enqueue(tx, { id: `m${i}`, key: "a", body: i }));
        if (i % 70 === 69) equal(await relay.tick(), 70, `the tick after m${i}`);
        equal(misplaced, undefined, "the first message that was published out of turn");
      }
    },
    "of several similar keys, only the first one's publish fails": async () => {
      for (const keys of [
        ["a", "A", "aa", "a1"],
        ["1", "01", "10"],
        ["Aa", "BB"],
        ["costarring", "liquid"],
        awkward.longKeys(250),
      ]) {
        const tables = new Tables();
        for (const [i, key] of keys.entries())
          tables.transact((tx) => enqueue(tx, { id: `m${i}`, key, body: i }));
        const relay = openRelay(subject, tables, async ({ id }) => {
          if (id === "m0") throw new Error("down");
        });
        equal(await relay.tick(), keys.length - 1, `the tick for the keys ${keys.join(", ")}`);
      }
    },
    "a key has two messages, and publish rejects with something that is not an Error": async () => {
      for (const reason of [undefined, null, 0, "", false, "down"]) {
        const tables = new Tables();
        for (const id of ["m1", "m2"])
          tables.transact((tx) => enqueue(tx, { id, key: "a", body: 1 }));
        const tried: string[] = [];
        const relay = openRelay(subject, tables, ({ id }) => {
          tried.push(id);
          return Promise.reject(reason);
        });
        equal(
          [await relay.tick(), tried],
          [0, ["m1"]],
          `[result, messages tried] of a tick, when the reason is ${stringify(reason)}`,
        );
      }
    },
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
          const relay = openRelay(subject, tables, publish, { batch: 2 * keys });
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
    "IDs that have the same 32-bit hash are handled": async () => {
      const inbox = new Inbox({ db: dbOn(new Tables()), consumer: "mail", keep: 10 });
      for (const id of ["Aa", "BB", "costarring", "liquid", "hetairas", "mentioner"])
        equal(await inbox.handle({ id, key: "a", body: 1 }, () => {}), true, `handle of "${id}"`);
    },
    "as many IDs as `keep` are handled, and the first comes again with another key and body":
      async () => {
        for (const keep of [awkward.PAST_CAPS.items, awkward.PAST_CAPS.batch]) {
          const inbox = new Inbox({ db: dbOn(new Tables()), consumer: "mail", keep });
          for (const i of upTo(keep)) {
            const isNew = await inbox.handle({ id: `m${i}`, key: "a", body: 1 }, () => {});
            equal(isNew, true, "handle of a new ID");
          }
          const isNew = await inbox.handle({ id: "m0", key: "b", body: 2 }, () => {});
          equal(isNew, false, `handle of the first ID, with keep ${keep}`);
        }
      },
  };
}
