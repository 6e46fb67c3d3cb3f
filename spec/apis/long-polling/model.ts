/** A hub that keeps every message and scans a list of held polls. */
import type { Batch, HubOptions, Message } from "../../../katas/apis/long-polling/stub.ts";

export class NaiveHub {
  readonly #options: HubOptions;
  readonly #log: Message[] = [];
  #held: { client: string; answer: () => void }[] = [];

  constructor(options: HubOptions) {
    this.#options = options;
  }

  get waiting(): number {
    return this.#held.length;
  }

  publish(body: string): number {
    this.#log.push({ seq: this.#log.length + 1, body });
    for (const { client } of this.#held) this.cancel(client);
    return this.#log.length;
  }

  async poll(client: string, cursor: number, timeoutMs: number): Promise<Batch> {
    this.cancel(client);
    if (cursor === this.#log.length) {
      await new Promise<void>((answer) => {
        const poll = { client, answer };
        this.#held.push(poll);
        const expire = (): unknown => this.#held.includes(poll) && this.cancel(client);
        this.#options.scheduler.after(timeoutMs, expire);
      });
    }
    const kept = this.#log.slice(-this.#options.retain);
    const reset = cursor !== this.#log.length && !kept.some(({ seq }) => seq === cursor + 1);
    const messages = kept
      .filter(({ seq }) => reset || seq > cursor)
      .slice(0, this.#options.maxBatch);
    return { messages, cursor: messages.at(-1)?.seq ?? (reset ? 0 : cursor), reset };
  }

  cancel(client: string): boolean {
    const poll = this.#held.find((it) => it.client === client);
    this.#held = this.#held.filter((it) => it !== poll);
    poll?.answer();
    return poll !== undefined;
  }
}
