/** @design A list of waiters for each path, and stored responses that test requests themselves. */
import type {
  EdgeOptions,
  EdgeResponse,
  RequestHeaders,
} from "../../../../katas/networking/cdn-edge/stub.ts";

interface Stored {
  suits(headers?: RequestHeaders): boolean;
  read(): EdgeResponse;
}
interface Waiter {
  resolve(stored: Stored): void;
  reject(error: unknown): void;
}

export class CdnEdge {
  readonly #options: EdgeOptions;
  readonly #stored = new Map<string, Stored[]>();
  readonly #waiting = new Map<string, Waiter[]>();

  constructor({ clock, fetch }: EdgeOptions) {
    this.#options = { clock, fetch };
  }

  async get(path: string, { ...headers }: RequestHeaders): Promise<EdgeResponse> {
    const hit = this.#stored.get(path)?.findLast((stored) => stored.suits(headers));
    if (hit) return hit.read();
    const isFirst = !this.#waiting.has(path);
    if (isFirst) void this.#lead(path, headers);
    const stored = await new Promise<Stored>((resolve, reject) => {
      this.#waiting.get(path)!.push({ resolve, reject });
    });
    return (isFirst || stored.suits(headers) ? stored : await this.#load(path, headers)).read();
  }

  purge(path: string): void {
    this.#stored.delete(path);
    this.#waiting.delete(path);
  }

  async #lead(path: string, headers: RequestHeaders): Promise<void> {
    const waiters: Waiter[] = [];
    this.#waiting.set(path, waiters);
    try {
      const stored = await this.#load(path, headers);
      if (stored.suits() && this.#waiting.get(path) === waiters) {
        this.#stored.set(path, [
          ...(this.#stored.get(path) ?? []).filter((old) => old.suits()),
          stored,
        ]);
      }
      for (const waiter of waiters) waiter.resolve(stored);
    } catch (error) {
      for (const waiter of waiters) waiter.reject(error);
    }
    if (this.#waiting.get(path) === waiters) this.#waiting.delete(path);
  }

  async #load(path: string, sent: RequestHeaders): Promise<Stored> {
    const { clock, fetch } = this.#options;
    const sentAt = clock.now();
    const { body, cacheControl, vary, ageMs } = await fetch(path, sent);
    const age = (): number => ageMs + clock.now() - sentAt;
    const seconds =
      /(?:^| )s-maxage=(\d+)/.exec(cacheControl) ?? /(?:^| )max-age=(\d+)/.exec(cacheControl);
    const isShared =
      !/(^| )(private|no-store|no-cache)(,|$)/.test(cacheControl) &&
      (!("authorization" in sent) ||
        /(^| )(public|s-maxage|must-revalidate)([,=]|$)/.test(cacheControl));
    return {
      suits: (headers = sent) =>
        isShared &&
        age() < Number(seconds?.[1]) * 1_000 &&
        vary.every((name) => name !== "*" && sent[name] === headers[name]),
      read: () => ({ body, cacheControl, vary: [...vary], ageMs: age() }),
    };
  }
}
