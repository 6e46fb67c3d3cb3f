/** Worked cases for `pub-sub`: sizes and values that its generators do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/messaging/pub-sub/stub.ts";

export function crowdCases({ Broker }: Pick<typeof Stub, "Broker">): WorkedCases {
  return {
    "12,000 clients share a filter and a callback, and one connects again with that callback":
      () => {
        const broker = new Broker();
        let deliveries = 0;
        const deliver = (): void => void (deliveries += 1);
        for (const i of upTo(12_000)) {
          broker.connect(`c${i}`, deliver);
          broker.subscribe(`c${i}`, "a");
        }
        broker.connect("c0", deliver);
        equal(
          [broker.publish("a", 1), deliveries],
          [11_999, 11_999],
          "[result, deliveries] of a publish",
        );
      },
  };
}

export function backlogCases({ Broker }: Pick<typeof Stub, "Broker">): WorkedCases {
  return {
    "with maxQueued 12,000, an offline client misses 12,001 messages": () => {
      const broker = new Broker({ maxQueued: 12_000 });
      const seqs: number[] = [];
      const connect = (): void =>
        broker.connect("x", ({ seq }) => void seqs.push(seq), { durable: true });
      connect();
      broker.subscribe("x", "a");
      broker.disconnect("x");
      for (const i of upTo(12_001)) broker.publish("a", i);
      connect();
      equal(
        [seqs.length, seqs[0], broker.dropped("x")],
        [12_000, 2, 1],
        "[replayed, first seq, dropped]",
      );
    },
  };
}

export function chainCases({ Broker }: Pick<typeof Stub, "Broker">): WorkedCases {
  return {
    "each delivery publishes the next message, up to 12,000": () => {
      const broker = new Broker();
      let deliveries = 0;
      broker.connect("x", () => {
        if ((deliveries += 1) < 12_000) broker.publish("a", 1);
      });
      broker.subscribe("x", "a");
      broker.publish("a", 1);
      equal(deliveries, 12_000, "deliveries when the first publish returns");
    },
  };
}
