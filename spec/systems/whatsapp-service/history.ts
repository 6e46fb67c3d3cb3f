import type { RequestTo, World, WrongAnswer } from "kata/harness/system";
import type { Hello, Message, Service } from "../../../katas/systems/whatsapp-service/stub.ts";
import { labelOf } from "./label.ts";
import type { Arrival, Phone } from "./phone.ts";

/** How long a phone may wait for a message. */
export const DELIVERY_MS = 10_000;

export type Send = RequestTo<Service, "send">;
export type Chat = Parameters<Service["createChat"]>[0];

/** A message that a phone should show, and its arrival if it has. */
export interface Delivery {
  readonly send: Send;
  readonly phone: Phone;
  readonly arrival: Arrival | undefined;
}

/** Judges what senders were told and what phones showed, up to now. */
export class History {
  readonly #nowMs: number;
  readonly #sends: readonly Send[];
  readonly #phones: readonly Phone[];
  readonly #chatsOf: (user: string) => readonly Chat[];
  readonly #accepted: ReadonlySet<Hello>;
  /** The request that speaks for each message: its first answered one, if there is any. */
  readonly #byRequestId = new Map<string, Send>();
  readonly #byLabel = new Map<string, Send>();
  /** One answered request for each message. */
  readonly #byChat = new Map<string, Send[]>();
  /** By request ID. An earlier request with the same ID may have taken the position without ever answering. */
  readonly #firstStartsMs = new Map<string, number>();

  constructor(
    world: World<Service>,
    sends: readonly Send[],
    phones: readonly Phone[],
    chatsOf: (user: string) => readonly Chat[],
  ) {
    this.#nowMs = world.nowMs;
    this.#sends = sends;
    this.#phones = phones;
    this.#chatsOf = chatsOf;
    const connects = world.requestsTo("connect").filter(({ isAnswered }) => isAnswered);
    this.#accepted = new Set(connects.map(({ args }) => args));
    for (const send of sends) {
      const { chat, requestId } = send.args;
      if (!this.#firstStartsMs.has(requestId)) this.#firstStartsMs.set(requestId, send.startMs);
      if (this.#byRequestId.get(requestId)?.isAnswered === true) continue;
      this.#byRequestId.set(requestId, send);
      this.#byLabel.set(labelOfSend(send), send);
      if (!send.isAnswered) continue;
      if (!this.#byChat.has(chat)) this.#byChat.set(chat, []);
      this.#byChat.get(chat)?.push(send);
    }
  }

  *deliveries(): Iterable<Delivery> {
    for (const phone of this.#phones) {
      const { user, cursors } = phone.settings;
      for (const { chat } of this.#chatsOf(user)) {
        for (const send of this.#byChat.get(chat) ?? []) {
          if (send.result! <= (cursors[chat] ?? 0)) continue;
          yield { send, phone, arrival: phone.shownByLabel.get(labelOfSend(send)) };
        }
      }
    }
  }

  /** Whether every phone that is online has been let in, and has shown all that it should. */
  isComplete(): boolean {
    if (this.#phones.some((phone) => this.#isShutOut(phone))) return false;
    for (const { phone, arrival } of this.deliveries()) {
      if (arrival === undefined && phone.isOnline) return false;
    }
    return true;
  }

  /** Causes come before their effects: a wrong position also loses messages. */
  *wrongAnswers(): Iterable<WrongAnswer> {
    yield* this.#wrongRetries();
    for (const sends of this.#byChat.values()) yield* this.#wrongPositions(sends);
    for (const phone of this.#phones) {
      if (this.#isShutOut(phone) && phone.onlineSinceMs + DELIVERY_MS < this.#nowMs) {
        const about = `the connect of ${phone.settings.name}`;
        const actual = `no answer in ${phone.hellos.length} tries`;
        yield { rule: 3, about, expected: "to resolve within 2 s", actual };
      }
      for (const arrival of phone.shown) {
        const wrong = this.#wrongArrival(phone, arrival);
        if (wrong !== undefined) yield wrong;
      }
    }
    for (const delivery of this.deliveries()) {
      const wrong = this.#wrongDelivery(delivery);
      if (wrong !== undefined) yield wrong;
    }
  }

  #isShutOut({ isOnline, hellos }: Phone): boolean {
    return isOnline && !hellos.some((hello) => this.#accepted.has(hello));
  }

  *#wrongRetries(): Iterable<WrongAnswer> {
    for (const about of this.#sends) {
      const first = this.#byRequestId.get(about.args.requestId)!;
      if (!about.isAnswered || Object.is(about.result, first.result)) continue;
      const expected = `${first.result}, like the other request with this ID`;
      yield { rule: 6, about, expected, actual: `${about.result}` };
    }
  }

  *#wrongPositions(sends: readonly Send[]): Iterable<WrongAnswer> {
    for (const about of sends) {
      const position = about.result!;
      const wrong = (expected: string): WrongAnswer => {
        return { rule: 2, about, expected, actual: JSON.stringify(position) ?? "undefined" };
      };
      if (!Number.isSafeInteger(position) || position < 1) yield wrong("a positive integer");
      const twin = sends.find(
        (it) => it !== about && it.result === position && it.endMs <= about.endMs,
      );
      if (twin !== undefined) yield wrong(`another position than ${twin.args.requestId} got`);
      const startMs = this.#firstStartsMs.get(about.args.requestId)!;
      const higher = sends.find((it) => it.result! > position && it.endMs < startMs);
      if (higher === undefined) continue;
      yield wrong(`more than ${higher.result}, which ${higher.args.requestId} got earlier`);
    }
  }

  #wrongArrival(phone: Phone, arrival: Arrival): WrongAnswer | undefined {
    const { chat, position, from, text } = arrival.message;
    const { user, name } = phone.settings;
    const label = labelOf(text, position);
    const send = this.#byLabel.get(label);
    const wrong = (
      rule: number,
      expected: string,
      actual = format(arrival.message),
    ): WrongAnswer => {
      return { rule, about: `what ${name} shows`, expected, actual };
    };
    if (send === undefined) return wrong(5, "a message with the text that somebody sent");
    if (!this.#chatsOf(user).some((it) => it.chat === send.args.chat)) {
      return wrong(5, `nothing from ${send.args.chat}, where ${user} is not a member`);
    }
    const first = phone.shownByLabel.get(label)!;
    if (first !== arrival) {
      const actual = `at positions ${first.message.position} and ${position}`;
      return wrong(6, `${nameOf(send)} once`, actual);
    }
    const sent = { ...send.args, position: send.result ?? position };
    if (chat !== sent.chat || from !== sent.from) return wrong(5, format(sent));
    if (position === sent.position) return undefined;
    const actual = `position ${JSON.stringify(position)}`;
    const expected = `${nameOf(send)} at position ${sent.position}, as send returned`;
    return wrong(send.tries > 1 ? 6 : 5, expected, actual);
  }

  #wrongDelivery({ send, phone, arrival }: Delivery): WrongAnswer | undefined {
    const sinceMs = Math.max(send.endMs, (arrival ?? phone).onlineSinceMs);
    const waitMs = (arrival?.atMs ?? this.#nowMs) - sinceMs;
    if (waitMs <= DELIVERY_MS) return undefined;
    const cursor = phone.ignoredAt.get(labelOfSend(send));
    let actual = "it never came";
    if (arrival !== undefined) actual = `it took ${(waitMs / 1_000).toFixed(1)} s`;
    else if (cursor !== undefined) actual = `it came after position ${cursor}, and was ignored`;
    const expected = `${nameOf(send)}, position ${send.result} of ${send.args.chat}, within 10 s`;
    return { rule: 4, about: `what ${phone.settings.name} shows`, expected, actual };
  }
}

function labelOfSend({ args, result }: Send): string {
  return labelOf(args.text, result);
}

/** Its text, without the dots that give it a length. */
function nameOf({ args }: Send): string {
  return `"${args.text.split(".")[0]}"`;
}

function format({ chat, position, from, text }: Message): string {
  return JSON.stringify({ chat, position, from, text }).replace(/\.{4,}/, "...");
}
