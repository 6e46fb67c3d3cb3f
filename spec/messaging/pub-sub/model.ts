/** The naive broker that attempts are compared with. */
import type * as Stub from "../../../katas/messaging/pub-sub/stub.ts";

/** MQTT 5.0, section 4.7, level by level. */
function matches(filter: string, topic: string): boolean {
  if (/^[+#]/.test(filter) && topic.startsWith("$")) return false;
  const levels = topic.split("/");
  for (const wanted of filter.split("/")) {
    if (wanted === "#") return true;
    const level = levels.shift();
    if (level === undefined || (wanted !== "+" && wanted !== level)) return false;
  }
  return levels.length === 0;
}

interface NaiveClient {
  readonly name: string;
  durable: boolean;
  deliver: Stub.Deliver | undefined;
  queued: Stub.Message[];
  dropped: number;
}
interface NaiveSubscription extends Stub.SubscribeOptions {
  readonly client: NaiveClient;
  readonly filter: string;
}

/** Two lists: clients in order of first connect, and subscriptions. */
export class NaiveBroker implements Stub.Broker {
  readonly #maxQueued: number;
  #clients: NaiveClient[] = [];
  #subscriptions: NaiveSubscription[] = [];
  #waiting: (() => void)[] = [];
  #inside = 0;
  #seq = 0;

  constructor({ maxQueued = 1_000 }: Stub.BrokerOptions = {}) {
    this.#maxQueued = maxQueued;
  }

  connect(
    name: string,
    deliver: Stub.Deliver,
    { durable = false }: Stub.ConnectOptions = {},
  ): void {
    let client = this.#find(name);
    if (client === undefined) {
      client = { name, durable, deliver, queued: [], dropped: 0 };
      this.#clients.push(client);
    }
    if (!(client.durable && durable)) {
      this.#end((each) => each.client === client);
      client.queued = [];
    }
    client.durable = durable;
    client.deliver = deliver;
    this.#nest(() => {
      while (client.deliver === deliver && client.queued.length > 0) {
        this.#call(() => deliver(client.queued.shift() as Stub.Message));
      }
    });
  }

  disconnect(name: string): void {
    const client = this.#find(name);
    if (client === undefined) return;
    client.deliver = undefined;
    if (!client.durable) this.#end((each) => each.client === client);
  }

  forget(name: string): boolean {
    const client = this.#find(name);
    if (client === undefined) return false;
    this.#clients = this.#clients.filter((each) => each !== client);
    this.#end((each) => each.client === client);
    client.deliver = undefined;
    return true;
  }

  subscribe(name: string, filter: string, options: Stub.SubscribeOptions = {}): void {
    const client = this.#find(name);
    if (client === undefined) throw new RangeError("unknown client");
    this.#end((each) => each.client === client && each.filter === filter);
    this.#subscriptions.push({ client, filter, ...options });
  }

  unsubscribe(name: string, filter: string): boolean {
    const before = this.#subscriptions.length;
    this.#end((each) => each.client === this.#find(name) && each.filter === filter);
    return this.#subscriptions.length < before;
  }

  publish(topic: string, payload: unknown): number {
    let count = 0;
    const send = (): void => {
      const message = { topic, payload, seq: (this.#seq += 1) };
      const matching = this.#subscriptions.filter(({ filter }) => matches(filter, topic));
      for (const client of this.#clients.slice()) {
        const mine = matching.filter(
          (each) => each.client === client && this.#subscriptions.includes(each),
        );
        if (!mine.some(({ where = () => true }) => this.#call(() => where(message)))) continue;
        count += 1;
        const { deliver } = client;
        if (deliver === undefined) client.queued.push(message);
        else this.#call(() => deliver(message));
        const over = client.queued.splice(0, client.queued.length - this.#maxQueued);
        client.dropped += over.length;
      }
    };
    if (this.#inside === 0) this.#nest(send);
    else this.#waiting.push(send);
    return count;
  }

  dropped(name: string): number {
    return this.#find(name)?.dropped ?? 0;
  }

  #find(name: string): NaiveClient | undefined {
    return this.#clients.find((client) => client.name === name);
  }

  #end(shouldEnd: (subscription: NaiveSubscription) => boolean): void {
    this.#subscriptions = this.#subscriptions.filter((each) => !shouldEnd(each));
  }

  #call<Result>(callback: () => Result): Result | undefined {
    try {
      return callback();
    } catch {
      return undefined;
    }
  }

  #nest(work: () => void): void {
    this.#inside += 1;
    work();
    while (this.#inside === 1 && this.#waiting.length > 0) this.#waiting.shift()?.();
    this.#inside -= 1;
  }
}
