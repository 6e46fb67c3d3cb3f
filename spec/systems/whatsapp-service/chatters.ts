import {
  percentile,
  type RequestTo,
  type Users,
  type World,
  type WrongAnswer,
} from "kata/harness/system";
import type { Hello, NewMessage, Service } from "../../../katas/systems/whatsapp-service/stub.ts";
import { History, type Chat, type Delivery, type Send } from "./history.ts";
import { Phone } from "./phone.ts";

const LOOK_EVERY_MS = 250;

/** The people who chat, and their phones. `write` gives every message a text of its own. */
export class Chatters implements Users {
  readonly phones: Phone[] = [];
  /** Every `send` so far, those that loaded the data included. */
  readonly sends: Send[];
  readonly #world: World<Service>;
  readonly #chatsByUser: Map<string, readonly Chat[]>;
  /** The last position of each chat in the loaded data. */
  readonly #heads = new Map<string, number>();
  readonly #startMs: number;
  #openCreates = 0;
  #waiting: (() => void)[] = [];
  #hasSilencedBus = false;

  constructor(world: World<Service>, earlier: Chatters | undefined) {
    this.#world = world;
    this.#startMs = world.nowMs;
    this.sends = [...(earlier?.sends ?? [])];
    this.#chatsByUser = new Map(earlier === undefined ? [] : earlier.#chatsByUser);
    for (const { args, result = 0 } of this.sends) {
      this.#heads.set(args.chat, Math.max(result, this.#heads.get(args.chat) ?? 0));
    }
  }

  createChat(chat: Chat): void {
    for (const user of chat.members) this.#chatsByUser.set(user, [...this.#chatsOf(user), chat]);
    this.#openCreates += 1;
    const onAnswer = (): void => {
      this.#openCreates -= 1;
      if (this.#openCreates === 0) for (const action of this.#waiting.splice(0)) action();
    };
    this.#world.request("createChat", chat, { onAnswer });
  }

  /** Nobody uses a chat before it exists, however long a fault delays that. */
  whenChatsExist(action: () => void): void {
    if (this.#openCreates === 0) action();
    else this.#waiting.push(action);
  }

  write(chat: string, from: string, options: { via?: number; length?: number } = {}): void {
    const number = this.sends.length + 1;
    const text = `m${number}`.padEnd(options.length ?? 0, ".");
    this.send({ requestId: `r${number}`, chat, from, text }, options.via);
  }

  send(message: NewMessage, via?: number): void {
    this.sends.push(this.#world.request("send", message, { via }));
  }

  replay({ method, args }: RequestTo<Service>): void {
    if (method === "send") this.send(args);
    if (method === "createChat") this.#world.request(method, args);
  }

  /** A phone that has shown all of the loaded data, unless it is new. */
  addPhone(user: string, via: number, { isNew = false } = {}): Phone {
    const cursors: Hello["cursors"] = {};
    for (const { chat } of isNew ? [] : this.#chatsOf(user)) {
      const head = this.#heads.get(chat);
      if (head !== undefined) cursors[chat] = head;
    }
    // Spread over 100 to 1,000 ms without `world.random`, so that every design gets the same traffic.
    const redialMs = 100 + ((389 * this.phones.length) % 900);
    const name = isNew ? `${user}'s new phone` : `${user}'s phone`;
    const phone = new Phone(this.#world, { user, name, cursors, redialMs });
    this.phones.push(phone);
    phone.goOnline(via);
    return phone;
  }

  /** The rules allow one outage a minute, and no run is that long. */
  silenceBus(): void {
    if (!this.#hasSilencedBus) this.#world.stopBus(2_000);
    this.#hasSilencedBus = true;
  }

  /** Ends the run as soon as nobody is waiting for anything. */
  finishWhenDelivered(): void {
    const isOpen = this.#openCreates > 0 || this.sends.some(({ isAnswered }) => !isAnswered);
    if (!isOpen && this.#history().isComplete()) this.#world.finish();
    else this.#world.after(LOOK_EVERY_MS, () => this.finishWhenDelivered());
  }

  /** Over every pair of a message of this run and a phone that should show it. */
  deliveryP99Ms(): number {
    const waitsMs: number[] = [];
    for (const { send, arrival } of this.#history().deliveries()) {
      if (send.startMs >= this.#startMs) waitsMs.push((arrival?.atMs ?? Infinity) - send.startMs);
    }
    return waitsMs.length === 0 ? Infinity : percentile(waitsMs, 0.99);
  }

  /** What happened to the message that took longest. */
  followSlowest(): string[] {
    const waitMsOf = ({ send, arrival }: Delivery): number =>
      (arrival?.atMs ?? Infinity) - send.startMs;
    const all = [...this.#history().deliveries()].filter(
      ({ send }) => send.startMs >= this.#startMs,
    );
    if (all.length === 0) return ["no send was answered"];
    const { send, phone, arrival } = all.reduce((a, b) => (waitMsOf(b) > waitMsOf(a) ? b : a));
    const since = (atMs: number): string => `+${Math.round(atMs - send.startMs)} ms`;
    const { name } = phone.settings;
    return [
      `${send.args.from} writes to ${send.args.chat}, ${Math.round(send.startMs - this.#startMs)} ms into the act`,
      `${since(send.endMs)} ${send.by?.name} answers with position ${send.result}`,
      arrival === undefined
        ? `${name} never shows the message`
        : `${since(arrival.atMs)} ${name} shows the message`,
    ];
  }

  wrongAnswers(): Iterable<WrongAnswer> {
    return this.#history().wrongAnswers();
  }

  #chatsOf(user: string): readonly Chat[] {
    return this.#chatsByUser.get(user) ?? [];
  }

  #history(): History {
    return new History(this.#world, this.sends, this.phones, (user) => this.#chatsOf(user));
  }
}
