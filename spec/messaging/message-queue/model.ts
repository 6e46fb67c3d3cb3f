/** The naive queue that attempts are compared with. */
import type * as Stub from "../../../katas/messaging/message-queue/stub.ts";

interface Item {
  readonly id: string;
  readonly body: unknown;
  readonly group: string | undefined;
  state: "ready" | "delayed" | "in flight" | "dead";
  atMs: number;
  receives: number;
  receipt: string;
}

class NaiveFullError extends Error {}

/** One list in send order, scanned on every call. */
class NaiveQueue implements Stub.MessageQueue<unknown> {
  readonly #options: Stub.QueueOptions<unknown>;
  #items: Item[] = [];
  #nowMs = 0;
  #count = 0;

  constructor(options: Stub.QueueOptions<unknown>) {
    this.#options = { ...options };
  }

  send(body: unknown, { delayMs = 0, group }: Stub.SendOptions = {}): string {
    if (this.#isFull()) throw new NaiveFullError();
    const id = `id ${(this.#count += 1)}`;
    const atMs = this.#nowMs + delayMs;
    this.#items.push({ id, body, group, state: "delayed", atMs, receives: 0, receipt: "" });
    return id;
  }

  receive(max = 1): Stub.Received<unknown>[] {
    this.#catchUp();
    const seen = new Set<string | undefined>();
    const heads = this.#items.filter(({ group, state }) => {
      const isBlocked = group !== undefined && seen.has(group);
      seen.add(group);
      return state === "ready" && !isBlocked;
    });
    return heads.slice(0, max).map((item) => {
      const receives = (item.receives += 1);
      const receipt = (item.receipt = `receipt ${(this.#count += 1)}`);
      item.state = "in flight";
      item.atMs = this.#nowMs + (this.#options.visibilityMs ?? 30_000);
      const { id, body, group } = item;
      return { id, receipt, body, receives, ...(group === undefined ? {} : { group }) };
    });
  }

  ack(receipt: string): boolean {
    return this.#settle(receipt, (item) => {
      this.#items = this.#items.filter((other) => other !== item);
    });
  }

  nack(receipt: string, delayMs = 0): boolean {
    return this.#settle(receipt, (item) => {
      item.state = this.#isSpent(item) ? "dead" : "delayed";
      item.atMs = this.#nowMs + (this.#isSpent(item) ? 0 : delayMs);
    });
  }

  extend(receipt: string, visibilityMs: number): boolean {
    return this.#settle(receipt, (item) => {
      item.atMs = this.#nowMs + visibilityMs;
    });
  }

  counts(): Stub.Counts {
    this.#catchUp();
    const of = (...states: Item["state"][]): number =>
      this.#items.filter(({ state }) => states.includes(state)).length;
    return { ready: of("ready"), delayed: of("delayed", "dead"), inFlight: of("in flight") };
  }

  #settle(receipt: string, act: (item: Item) => void): boolean {
    this.#catchUp();
    const item = this.#items.find((each) => each.state === "in flight" && each.receipt === receipt);
    if (item === undefined) return false;
    act(item);
    this.#catchUp();
    return true;
  }

  #isFull(): boolean {
    this.#catchUp();
    return this.#items.length >= (this.#options.maxSize ?? Infinity);
  }

  #isSpent(item: Item): boolean {
    return item.receives >= (this.#options.maxReceives ?? Infinity);
  }

  #catchUp(): void {
    this.#nowMs = Math.max(this.#nowMs, this.#options.clock.now());
    for (const item of this.#items) {
      if (item.state === "ready" || item.state === "dead" || item.atMs > this.#nowMs) continue;
      item.state = this.#isSpent(item) ? "dead" : "ready";
    }
    const dead = this.#items.filter(({ state }) => state === "dead");
    for (const item of dead.toSorted((a, b) => a.atMs - b.atMs)) {
      const deadLetter = this.#options.deadLetter as NaiveQueue;
      if (deadLetter.#isFull()) return;
      deadLetter.send(item.body, item.group === undefined ? {} : { group: item.group });
      this.#items = this.#items.filter((other) => other !== item);
    }
  }
}

export const naive = { MessageQueue: NaiveQueue, QueueFullError: NaiveFullError } as typeof Stub;
