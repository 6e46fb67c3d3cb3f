import type { Connection, World } from "kata/harness/system";
import type { Hello, Message, Service } from "../../../katas/systems/whatsapp-service/stub.ts";
import { labelOf } from "./label.ts";

/** A message that came through a phone's socket. */
export interface Arrival {
  readonly message: Message;
  readonly atMs: number;
  /** When the phone had last come online. */
  readonly onlineSinceMs: number;
}

/** What tells one phone from another. */
export interface PhoneSettings {
  readonly user: string;
  readonly name: string;
  readonly cursors: Hello["cursors"];
  /** How long it waits before it connects again. */
  readonly redialMs: number;
}

/** A client. It shows what is above its cursors, and connects again whenever it loses its socket. */
export class Phone {
  readonly settings: PhoneSettings;
  /** In the order of their arrival. */
  readonly shown: Arrival[] = [];
  /** The first arrival of each message that it showed, by its label. */
  readonly shownByLabel = new Map<string, Arrival>();
  /** For each message that it ignored, the cursor that it had then. */
  readonly ignoredAt = new Map<string, number>();
  /** The arguments of each `connect` since it came online. */
  hellos: Hello[] = [];
  /** Infinity while it is offline. A lost socket does not change it. */
  onlineSinceMs = Infinity;
  readonly #world: World<Service>;
  readonly #cursors: Hello["cursors"];
  #connection: Connection<Message> | undefined;

  constructor(world: World<Service>, settings: PhoneSettings) {
    this.#world = world;
    this.settings = settings;
    this.#cursors = { ...settings.cursors };
  }

  get isOnline(): boolean {
    return this.onlineSinceMs !== Infinity;
  }

  goOnline(via: number): void {
    if (this.isOnline) return;
    this.onlineSinceMs = this.#world.nowMs;
    this.hellos = [];
    this.#dial(via);
  }

  goOffline(): void {
    if (!this.isOnline) return;
    this.onlineSinceMs = Infinity;
    this.#connection?.close();
    this.#connection = undefined;
  }

  #dial(via: number | undefined): void {
    const { user, name, redialMs } = this.settings;
    const hello = { user, cursors: { ...this.#cursors } };
    this.hellos.push(hello);
    const connection: Connection<Message> = this.#world.connect("connect", hello, {
      via,
      name,
      onMessage: (message: Message) => this.#receive(message),
      onClose: () =>
        this.#world.after(redialMs, () => {
          if (this.#connection === connection) this.#dial(undefined);
        }),
    });
    this.#connection = connection;
  }

  #receive(received: Message): void {
    // Whatever a service sends, even `null`, must reach the checker.
    const message = { ...received };
    const { chat, position, text } = message;
    const label = labelOf(text, position);
    const cursor = this.#cursors[chat];
    if (cursor !== undefined && position <= cursor) {
      if (!this.ignoredAt.has(label)) this.ignoredAt.set(label, cursor);
      return;
    }
    this.#cursors[chat] = position;
    const arrival = { message, atMs: this.#world.nowMs, onlineSinceMs: this.onlineSinceMs };
    this.shown.push(arrival);
    if (!this.shownByLabel.has(label)) this.shownByLabel.set(label, arrival);
  }
}
