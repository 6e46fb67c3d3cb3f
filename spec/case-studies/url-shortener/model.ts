/** The naive shortener: its cache is a list. */
import type * as Stub from "../../../katas/case-studies/url-shortener/stub.ts";

const refused = (error: Stub.Refusal): Stub.Result<never> => ({ ok: false, error });

export class NaiveShortener {
  readonly #options: Stub.ShortenerOptions;
  readonly #clicks = new Map<string, number>();
  /** Most recently used first. */
  #cached: Stub.UrlRecord[] = [];
  #latestMs = 0;

  constructor(options: Stub.ShortenerOptions) {
    this.#options = options;
  }

  createUrl(
    apiKey: string,
    url: string,
    { alias, expiresAtMs }: Stub.LinkOptions = {},
  ): Stub.Result<string> {
    const { apiKeys, store, nextKey } = this.#options;
    if (!Object.hasOwn(apiKeys, apiKey)) return refused("unauthorized");
    if (!isUrl(url)) return refused("invalid-url");
    if (alias !== undefined && !/^[A-Za-z0-9_-]{4,32}$/.test(alias))
      return refused("invalid-alias");
    if (expiresAtMs !== undefined && (expiresAtMs % 1 !== 0 || expiresAtMs <= this.#nowMs())) {
      return refused("invalid-expiry");
    }
    if (alias !== undefined && this.#live(alias) !== null) return refused("alias-taken");
    let key = alias ?? nextKey();
    while (store.get(key) !== null) key = nextKey();
    store.insertIfAbsent({ key, url, owner: apiKeys[apiKey]!, expiresAtMs: expiresAtMs ?? null });
    return { ok: true, value: key };
  }

  getUrl(key: string): Stub.Result<string> {
    const link = this.#live(key);
    if (link === null) return refused("not-found");
    const others = this.#cached.filter((it) => it.key !== key);
    this.#cached = [link, ...others].slice(0, this.#options.cacheSize);
    this.#clicks.set(key, (this.#clicks.get(key) ?? 0) + 1);
    return { ok: true, value: link.url };
  }

  deleteUrl(apiKey: string, key: string): Stub.Result<true> {
    const owned = this.clicks(apiKey, key);
    if (!owned.ok) return owned;
    this.#remove(key);
    return { ok: true, value: true };
  }

  clicks(apiKey: string, key: string): Stub.Result<number> {
    const { apiKeys } = this.#options;
    if (!Object.hasOwn(apiKeys, apiKey)) return refused("unauthorized");
    const link = this.#live(key);
    if (link === null) return refused("not-found");
    if (link.owner !== apiKeys[apiKey]) return refused("forbidden");
    return { ok: true, value: this.#clicks.get(key) ?? 0 };
  }

  cleanup(limit: number): number {
    return this.#options.store.expiredKeys(this.#nowMs(), limit).map((key) => this.#remove(key))
      .length;
  }

  #live(key: string): Stub.UrlRecord | null {
    const link = this.#cached.find((it) => it.key === key) ?? this.#options.store.get(key);
    if (this.#nowMs() < (link?.expiresAtMs ?? Infinity)) return link;
    this.#remove(key);
    return null;
  }

  #remove(key: string): void {
    this.#options.store.delete(key);
    this.#clicks.delete(key);
    this.#cached = this.#cached.filter((it) => it.key !== key);
  }

  #nowMs(): number {
    return (this.#latestMs = Math.max(this.#latestMs, this.#options.clock.now()));
  }
}

function isUrl(url: string): boolean {
  if (url.length > 2_048 || /[^!-~]/.test(url)) return false;
  const [scheme = "", between, rest = ""] = url.split("/");
  const authority = rest.split("?")[0]!.split("#")[0]!;
  const isWeb = ["http:", "https:"].includes(scheme.toLowerCase()) && between === "";
  return isWeb && authority !== "" && !authority.includes("@");
}
