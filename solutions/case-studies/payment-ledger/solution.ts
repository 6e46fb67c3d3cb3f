/**
 * Double entry: money only moves, in postings that add up to 0. Every request goes through `#once`,
 * which makes retries safe, and every posting through `#book`, the only code that changes `posted`.
 *
 * Cost: O(1) per entry; `history` copies the account's lines.
 * Invariant: an account's `posted` is the sum of its lines, and `held` the sum of its open holds.
 */
import type {
  Entry,
  LedgerOptions,
  Result,
} from "../../../katas/case-studies/payment-ledger/stub.ts";

/** The net change to each account. */
type Changes = Map<string, number>;

interface Account {
  posted: number;
  held: number;
  readonly lines: { key: string; cents: number }[];
}

export class Ledger {
  readonly #mayOverdraw: ReadonlySet<string>;
  readonly #accounts = new Map<string, Account>();
  /** What each key was used for. */
  readonly #requests = new Map<string, string>();
  readonly #holds = new Map<string, { from: string; to: string; cents: number }>();
  readonly #reversible = new Map<string, Changes>();

  constructor({ mayOverdraw }: LedgerOptions) {
    this.#mayOverdraw = new Set(mayOverdraw);
  }

  post(key: string, entries: readonly Entry[]): Result {
    if (entries.length < 2) throw new RangeError("a posting needs at least two entries");
    for (const { cents } of entries) requireCents(Math.abs(cents), 1);
    return this.#once(key, ["post", entries.map((it) => [it.account, it.cents])], () => {
      if (entries.reduce((sum, { cents }) => sum + cents, 0) !== 0) return "unbalanced";
      const changes: Changes = new Map();
      for (const { account, cents } of entries) {
        changes.set(account, (changes.get(account) ?? 0) + cents);
      }
      if (!this.#canAfford(changes)) return "insufficient-funds";
      this.#book(key, changes);
      this.#reversible.set(key, changes);
      return "ok";
    });
  }

  hold(key: string, from: string, to: string, cents: number): Result {
    requireCents(cents, 1);
    if (from === to) throw new RangeError("a hold needs two different accounts");
    return this.#once(key, ["hold", from, to, cents], () => {
      if (!this.#canAfford(new Map([[from, -cents]]))) return "insufficient-funds";
      this.#account(from).held += cents;
      this.#holds.set(key, { from, to, cents });
      return "ok";
    });
  }

  capture(key: string, holdKey: string, cents: number): Result {
    requireCents(cents, 0);
    return this.#once(key, ["capture", holdKey, cents], () => {
      const hold = this.#holds.get(holdKey);
      if (hold === undefined) return "hold-not-open";
      if (cents > hold.cents) return "amount-too-large";
      this.#holds.delete(holdKey);
      this.#account(hold.from).held -= hold.cents;
      if (cents === 0) return "ok";
      const moved: Changes = new Map().set(hold.from, -cents).set(hold.to, cents);
      this.#book(key, moved);
      this.#reversible.set(key, moved);
      return "ok";
    });
  }

  reverse(key: string, postingKey: string): Result {
    return this.#once(key, ["reverse", postingKey], () => {
      const original = this.#reversible.get(postingKey);
      if (original === undefined) return "not-reversible";
      const opposite = new Map([...original].map(([account, cents]) => [account, -cents]));
      if (!this.#canAfford(opposite)) return "insufficient-funds";
      this.#book(key, opposite);
      this.#reversible.delete(postingKey);
      return "ok";
    });
  }

  balance(account: string): { posted: number; available: number } {
    const { posted, held } = this.#account(account);
    return { posted, available: posted - held };
  }

  history(account: string): { key: string; cents: number }[] {
    return this.#account(account).lines.map((line) => ({ ...line }));
  }

  #once(key: string, request: unknown[], run: () => Result): Result {
    const fingerprint = JSON.stringify(request);
    const known = this.#requests.get(key);
    if (known !== undefined) return known === fingerprint ? "replayed" : "key-conflict";
    const result = run();
    if (result === "ok") this.#requests.set(key, fingerprint);
    return result;
  }

  #canAfford(changes: Changes): boolean {
    return [...changes].every(
      ([name, cents]) => this.#mayOverdraw.has(name) || this.balance(name).available + cents >= 0,
    );
  }

  #book(key: string, changes: Changes): void {
    for (const [name, cents] of changes) {
      const account = this.#account(name);
      account.posted += cents;
      account.lines.push({ key, cents });
    }
  }

  #account(name: string): Account {
    const account = this.#accounts.get(name) ?? { posted: 0, held: 0, lines: [] };
    this.#accounts.set(name, account);
    return account;
  }
}

function requireCents(cents: number, min: number): void {
  if (!Number.isInteger(cents) || cents < min || cents > 1e12) {
    throw new RangeError(`an amount must be an integer from ${min} to 10^12, got ${cents}`);
  }
}
