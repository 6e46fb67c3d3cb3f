/**
 * Delivers messages to inboxes, and judges the answers by the effects in the database.
 * It does not use `timelines`: each delivery ends before the next, and its fault must strike however
 * many transactions a design makes.
 */
import { equal, stringify, within } from "kata/harness";
import type { Stage } from "kata/harness/async";
import type * as Stub from "../../../katas/messaging/outbox-relay/stub.ts";
import type { Delivery, Mail } from "./inputs.ts";
import { Tables } from "./tables.ts";

export async function driveInboxes(
  { Inbox }: typeof Stub,
  { keep, deliveries }: Mail,
  { calls, story }: Stage,
  isRude: boolean,
): Promise<void> {
  const tables = new Tables();
  const handled = new Map<string, string[]>();
  const inboxes = new Map<string, Stub.Inbox>();
  let trouble: Delivery["trouble"];
  let [transactions, works, hasFailed] = [0, 0, false];
  const fail = (): never => {
    hasFailed = true;
    throw new Error(trouble);
  };
  const db: Stub.Db = {
    async transaction(body) {
      await Promise.resolve();
      transactions += 1;
      if (trouble === "rejects before the commit") fail();
      if (trouble === "only one transaction gets through" && transactions > 1) fail();
      const answer = tables.transact(body);
      return trouble === "rejects after the commit" ? fail() : answer;
    },
  };
  const work = (tx: Stub.Tx): void => {
    tx.put("effects", String((works += 1)), null);
    if (trouble === "work throws") fail();
  };
  const inboxOf = (consumer: string, copy: number): Stub.Inbox => {
    const options = { db, consumer, keep };
    const inbox = inboxes.get(copy + consumer) ?? new Inbox(options);
    if (isRude) Object.assign(options, { consumer: "overwritten", keep: 1 });
    inboxes.set(copy + consumer, inbox);
    return inbox;
  };

  for (const delivery of deliveries) {
    const { consumer, id, copies = 1 } = delivery;
    [trouble, transactions, hasFailed] = [delivery.trouble, 0, false];
    const before = tables.count("effects");
    const endings = await Promise.all(
      Array.from({ length: copies }, (_, i) =>
        calls.start("handle", () =>
          inboxOf(consumer, i).handle({ id, key: "k", body: null }, work),
        ),
      ),
    );
    const effects = tables.count("effects") - before;
    const answers = endings
      .map(({ state, value }) => (state === "threw" ? "rejects" : stringify(value)))
      .sort();
    story.push(
      `${stringify(consumer)} handles ${stringify(id)}${copies > 1 ? ` ${copies} times at once` : ""}${trouble ? ` (${trouble})` : ""} -> ${answers.join(", ")}`,
    );

    const ids = handled.get(consumer) ?? [];
    const most = ids.slice(-keep).includes(id) || trouble === "work throws" ? 0 : 1;
    within(effects, hasFailed || ids.includes(id) ? 0 : 1, most, "how often work took effect");
    equal(answers.includes("rejects"), hasFailed, "whether handle rejects");
    const expected = answers.map((_, i) => String(i >= copies - effects));
    if (!hasFailed) equal(answers, expected, "the answers");
    handled.set(consumer, effects > 0 ? [...ids, id] : ids);
    within(tables.count("inbox"), 0, handled.size * (4 * keep + 4), "the rows of the inbox");
  }
  const own = tables.count("inbox") + tables.count("outbox");
  equal(tables.count("") - tables.count("effects"), own, "the rows in all tables");
}
