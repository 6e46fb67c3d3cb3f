/** Builds the broker that a script is played on, and logs what its clients receive and do. */
import { perform, type Step, stringify, type Surroundings, verbatim } from "kata/harness";
import type * as Stub from "../../../katas/messaging/pub-sub/stub.ts";

/** `where` functions, by the names that steps use for them. "publishes to b, once" needs a broker. */
const CONDITIONS: Record<string, (message: Stub.Message) => boolean> = {
  "seq is even": ({ seq }) => seq % 2 === 0,
  "topic is a": ({ topic }) => topic === "a",
  "payload is 1": ({ payload }) => payload === 1,
  never: () => false,
  throws: () => {
    throw new Error("from where");
  },
};
const SKIPPED = verbatim("skipped");

export function openBroker(
  { Broker }: typeof Stub,
  setup: Stub.BrokerOptions,
  { log }: Surroundings,
): object {
  const broker = new Broker(setup);
  const payloads = new Set<unknown>();
  const connects = new Map<string, number>();
  const reactions = new Map<string, (Step | "throw")[]>();
  // These two tell which calls the statement leaves open.
  const known = new Map<string, { durable: boolean; isConnected: boolean }>();
  const subscribedInside = new Set<string>();
  const isGone = (client: string): boolean =>
    known.get(client)?.isConnected === false && !known.get(client)!.durable;

  function deliverTo(client: string): Stub.Deliver {
    const connection = connects.set(client, (connects.get(client) ?? 0) + 1).get(client)!;
    const who = connection === 1 ? client : `${client} (connect ${connection})`;
    return ({ topic, payload, seq }) => {
      const what = payloads.has(payload) ? JSON.stringify(payload) : "another payload";
      log(`${who} gets #${seq}: ${what} on ${JSON.stringify(topic)}`);
      for (const does of reactions.get(client)?.splice(0) ?? []) {
        if (does === "throw") throw new Error("from deliver");
        if (subscribedInside.has(does.text)) continue;
        if (does.method === "subscribe") subscribedInside.add(does.text);
        const answer = perform(steps as never, does);
        log(`${client} calls ${does.text}${answer === undefined ? "" : `: ${stringify(answer)}`}`);
      }
    };
  }

  function publishOnce(): () => boolean {
    let isDone = false;
    return () => {
      if (isDone) return true;
      isDone = true;
      log(`where calls publish("b", 1): ${steps.publish("b", 1)}`);
      return true;
    };
  }

  const steps = {
    join(client: string, filter: string, ...options: [Stub.ConnectOptions?]): void {
      steps.connect(client, ...options);
      steps.subscribe(client, filter);
    },
    connect(client: string, ...options: [Stub.ConnectOptions?]): void {
      known.set(client, { durable: options[0]?.durable ?? false, isConnected: true });
      broker.connect(client, deliverTo(client), ...options);
    },
    disconnect(client: string): void {
      if (known.has(client)) known.get(client)!.isConnected = false;
      broker.disconnect(client);
    },
    forget(client: string): unknown {
      if (isGone(client)) return SKIPPED;
      known.delete(client);
      return broker.forget(client);
    },
    subscribe(client: string, filter: string, options?: { where: string }): unknown {
      if (!known.has(client) || isGone(client)) return SKIPPED;
      const name = options?.where;
      if (name === undefined) broker.subscribe(client, filter);
      else broker.subscribe(client, filter, { where: CONDITIONS[name] ?? publishOnce() });
      return undefined;
    },
    unsubscribe: (client: string, filter: string) => broker.unsubscribe(client, filter),
    publish(topic: string, payload: unknown): number {
      payloads.add(payload);
      return broker.publish(topic, payload);
    },
    dropped: (client: string) => broker.dropped(client),
    onNextMessage(client: string, does: Step | "throw"): void {
      reactions.set(client, [...(reactions.get(client) ?? []), does]);
    },
  };
  return steps;
}
