/** Budgets of `pub-sub`: many filters, many clients, and what is left behind. */
import { defineBench, inBatches } from "kata/harness";
import { SeededRandom } from "kata/kit";
import type * as Stub from "../../../katas/messaging/pub-sub/stub.ts";

type Subject = typeof Stub;
const random = new SeededRandom(1);
const nothing = (): void => undefined;

const topics = Array.from({ length: 20_000 }, (_, i) => `shop/${i % 100}/item/${i}`);
const words = ["red", "green", "blue", "black", "white", "grey", "pink", "gold"];
const wordOf = (): string => words[random.below(words.length)] ?? "";
const sixLevels = (): string[] => Array.from({ length: 6 }, wordOf);
const wildFilters = Array.from({ length: 2_000 }, () => {
  const levels = sixLevels();
  levels[random.below(6)] = "+";
  if (random.below(4) === 0) levels.splice(2 + random.below(4), 6, "#");
  return levels.join("/");
});
// Few enough to stay in the CPU cache for both the attempt and the reference.
const longTopics = Array.from({ length: 100 }, () => sixLevels().join("/"));

export const bench = defineBench<Subject>("pub-sub", {
  workloads: [
    {
      id: "wild",
      rule: 11,
      what: "publish with 2,000 wildcard filters",
      maxRatio: 30,
      setup: (subject) => {
        const broker = subscribed(subject, wildFilters);
        return inBatches(longTopics, 50, (topic) => broker.publish(topic, 1));
      },
    },
  ],
  growth: [
    {
      id: "publish-grows",
      rule: 11,
      what: "publish, subscribe and unsubscribe, by non-matching filters",
      sizes: [200, 2_000, 20_000],
      maxExcess: 0.4,
      setup: (subject, size) => {
        // A list of the wildcard filters, or of the clients, must not do.
        const filters = topics
          .slice(0, size)
          .map((it, i) => (i % 2 === 0 ? it : `shop/+/item/${i}`));
        const broker = subscribed(subject, filters, size / 2);
        const turns = Array.from(
          { length: 5_000 },
          (_, i) => [topics[i % 200]!, `new/${i}`] as const,
        );
        return inBatches(turns, 100, ([topic, filter]) => {
          broker.publish(topic, 1);
          broker.subscribe("client-0", filter);
          broker.unsubscribe("client-0", filter);
        });
      },
    },
    {
      id: "leaving-grows",
      rule: 11,
      what: "unsubscribe, by clients sharing the filter",
      sizes: [100, 1_000, 10_000],
      maxExcess: 0.4,
      setup: ({ Broker }, size) => {
        const broker = new Broker();
        for (let i = 0; i < size; i += 1) {
          broker.connect(`client-${i}`, nothing);
          broker.subscribe(`client-${i}`, "news");
        }
        const names = Array.from({ length: 1_000 }, (_, i) => `client-${(i * 7) % size}`);
        return inBatches(names, 100, (name) => {
          broker.unsubscribe(name, "news");
          broker.subscribe(name, "news");
        });
      },
    },
  ],
  memory: [
    {
      id: "subscription-memory",
      rule: 11,
      what: "per subscription",
      elements: 5_000,
      maxBytes: 2_500,
      fill: (subject) => subscribed(subject, topics.slice(0, 5_000), 250),
    },
    {
      id: "nothing-left",
      rule: 11,
      what: "per ended subscription",
      elements: 5_000,
      maxBytes: 400,
      fill: ({ Broker }) => {
        const broker = new Broker();
        broker.connect("x", nothing);
        for (let i = 0; i < 5_000; i += 1) {
          broker.subscribe("x", `left/${i}/a/b/c/d`);
          broker.unsubscribe("x", `left/${i}/a/b/c/d`);
        }
        return broker;
      },
    },
  ],
});

/** A broker with the filters spread evenly over its clients. */
function subscribed({ Broker }: Subject, filters: readonly string[], clients = 1_000): Stub.Broker {
  const broker = new Broker();
  for (let i = 0; i < clients; i += 1) broker.connect(`client-${i}`, nothing);
  for (const [i, filter] of filters.entries()) {
    broker.subscribe(`client-${i % clients}`, filter);
  }
  return broker;
}
