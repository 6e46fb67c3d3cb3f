import type { BookedTransfer, RequestTo, World, WrongAnswer } from "kata/harness/system";
import type { Payment, Refund, Service } from "../../../katas/systems/payments-service/stub.ts";

const DEADLINE_MS = 10_000;
/** Without a webhook, a service has to ask again, and needs time to back off. */
const SILENT_DEADLINE_MS = 30_000;
/** In `kata serve --check`, the provider has a clock of its own. */
const CLOCK_SKEW_MS = 20;

/** A payment, or a refund of that payment. */
export interface Order {
  readonly payment: Payment;
  readonly refund?: Refund | undefined;
  readonly startMs: number;
}

type Answer = RequestTo<Service, "pay" | "refund" | "status">;

/** An order, with what the service said about it and what the provider did. */
interface Case extends Order {
  /** In the order in which they arrived. */
  readonly answers: Answer[];
  readonly transfers: BookedTransfer[];
}

/** Compares every answer of a finished run with the provider's books. */
export class Audit {
  readonly #world: World<Service>;
  readonly #cases: readonly Case[];
  readonly #byPayment = new Map<string, Case[]>();
  readonly #byMerchant = new Map<string, Case[]>();
  readonly #excusedUntilMs: number;
  /** What the provider's clock is ahead of the world's. */
  readonly #epochMs: number;

  constructor(world: World<Service>, orders: readonly Order[], excusedUntilMs: number) {
    this.#world = world;
    this.#excusedUntilMs = excusedUntilMs;
    this.#epochMs = world.clockMs - world.nowMs;
    this.#cases = orders.map(({ payment, refund, startMs }) => ({
      payment,
      refund,
      startMs,
      answers: [],
      transfers: [],
    }));
    for (const it of this.#cases) {
      addTo(this.#byPayment, it.payment.paymentId, it);
      addTo(this.#byMerchant, it.payment.merchant, it);
    }
  }

  *wrongAnswers(): Iterable<WrongAnswer> {
    const unasked = [...this.#matchAnswers()];
    yield* this.#matchTransfers();
    yield* unasked;
    for (const it of this.#cases) {
      for (const about of it.answers) {
        const [rule, expected] = this.#objectionTo(about, it) ?? [];
        if (rule !== undefined)
          yield { rule, about, expected: expected!, actual: shown(about.result) };
      }
    }
    for (const about of this.#world.requestsTo("balance"))
      if (about.isAnswered) yield* this.#wrongTotals(about);
  }

  #casesOf(paymentId: string): Case[] {
    return this.#byPayment.get(paymentId) ?? [];
  }

  /** Files each transfer under its order, and reports those that nobody asked for. */
  *#matchTransfers(): Iterable<WrongAnswer> {
    for (const transfer of this.#world.provider.transfers) {
      const { kind, reference, cents, card } = transfer;
      const matches = this.#casesOf(reference).filter(({ payment, refund }) =>
        kind === "charge"
          ? refund === undefined && payment.cents === cents && payment.card === card
          : refund?.cents === cents,
      );
      const owner = this.#likeliestOwner(transfer, matches);
      if (owner?.transfers.push(transfer) === 1) continue;
      const about = `the provider's books for ${reference}`;
      const rule = kind === "charge" ? 1 : 2;
      const what = `${kind} of ${cents} cents`;
      if (owner === undefined) {
        const expected = "only what a client asked for, with its paymentId as the reference";
        yield { rule, about, expected, actual: `a ${what}` };
      } else {
        const [first, second] = owner.transfers.map((it) => shown(it.idempotencyKey));
        const keys =
          first === second
            ? `after the key ${first} had expired`
            : `with the key ${second} instead of ${first}`;
        yield { rule, about, expected: `one ${what}`, actual: `a second ${kind}, ${keys}` };
      }
    }
  }

  /** Refunds of the same amount look alike in the books, so the first transfer goes to the first that succeeded. */
  #likeliestOwner({ createdAtMs }: BookedTransfer, matches: readonly Case[]): Case | undefined {
    const free = matches.filter(({ transfers }) => transfers.length === 0);
    const succeededMs = ({ answers }: Case): number =>
      answers.find(({ result }) => result === "succeeded")?.endMs ?? Number.MAX_VALUE;
    const [first] = free
      .filter(({ startMs }) => startMs <= createdAtMs - this.#epochMs + CLOCK_SKEW_MS)
      .toSorted((a, b) => succeededMs(a) - succeededMs(b));
    return first ?? free[0] ?? matches.at(-1);
  }

  /** Files each answer under its order, and reports a status of something that was never sent. */
  *#matchAnswers(): Iterable<WrongAnswer> {
    const answers = (["pay", "refund", "status"] as const)
      .flatMap((method) => this.#world.requestsTo(method))
      .filter(({ isAnswered }) => isAnswered)
      .toSorted((a, b) => a.endMs - b.endMs);
    for (const about of answers) {
      const { args, result, endMs } = about;
      const refundId = "refundId" in args ? args.refundId : undefined;
      const owner = this.#casesOf(args.paymentId).find((it) => it.refund?.refundId === refundId);
      if (owner !== undefined && owner.startMs < endMs) owner.answers.push(about);
      else if (result !== null)
        yield { rule: 3, about, expected: "null: nobody has sent it", actual: shown(result) };
    }
  }

  #objectionTo(answer: Answer, it: Case): [rule: number, expected: string] | undefined {
    const { method, result, startMs, endMs } = answer;
    const earlier = it.answers.filter((other) => other.endMs < startMs && other.result !== null);
    const final = earlier.find((other) => other.result !== "pending")?.result;
    if (final !== undefined && result !== final) return [3, `${shown(final)}, as it was before`];
    const [transfer] = it.transfers;
    const books =
      transfer === undefined
        ? "the provider has no such transfer"
        : `the provider's ${transfer.kind} ${transfer.outcome}`;
    if (result === "pending" || (result === null && method === "status")) {
      if (result === null && earlier.length > 0) return [3, "a status, as there was before"];
      return this.#isDue(it, startMs) ? [5, `a final status by now: ${books}`] : undefined;
    }
    if (result !== "succeeded" && result !== "failed")
      return [3, '"pending", "succeeded" or "failed"'];
    if (transfer === undefined) {
      if (result === "succeeded" || it.refund === undefined) return [3, `"pending": ${books}`];
    } else {
      if (result !== transfer.outcome) return [3, `"pending" or "${transfer.outcome}": ${books}`];
      if (!this.#hasSettled(transfer, endMs))
        return [3, '"pending", as it still is at the provider'];
    }
    if (result === "failed" && it.refund !== undefined && this.#mustRefund(it, it.refund))
      return [2, "a refund: the payment had succeeded, and enough of it was left"];
    return undefined;
  }

  #mustRefund(it: Case, { paymentId, cents }: Refund): boolean {
    const cases = this.#casesOf(paymentId);
    const charge = cases.find(({ refund }) => refund === undefined);
    if (charge?.transfers[0]?.outcome !== "succeeded" || charge.payment.card.includes("closed"))
      return false;
    const wasTold = charge.answers.some(
      ({ result, endMs }) => result === "succeeded" && endMs < it.startMs,
    );
    // A refund that was sent after this one's deadline cannot have taken its money.
    const takenCents = cases
      .filter((other) => other !== it && other.transfers[0]?.outcome === "succeeded")
      .filter((other) => !this.#isDue(it, other.startMs))
      .reduce((sum, { refund }) => sum + (refund?.cents ?? 0), 0);
    return (
      (wasTold || this.#isDue(charge, it.startMs)) && takenCents + cents <= charge.payment.cents
    );
  }

  *#wrongTotals(about: RequestTo<Service, "balance">): Iterable<WrongAnswer> {
    const { args, result, startMs, endMs } = about;
    const cases = this.#byMerchant.get(args.merchant) ?? [];
    for (const [kind, total] of [
      ["charge", "paidCents"],
      ["refund", "refundedCents"],
    ] as const) {
      let [min, max] = [0, 0];
      for (const it of cases) {
        const transfer = it.transfers[0];
        if (transfer?.kind !== kind || transfer.outcome === "failed") continue;
        if (this.#hasSettled(transfer, endMs)) max += transfer.cents;
        if (this.#isDue(it, startMs)) min += transfer.cents;
      }
      const cents = result?.[total];
      if (typeof cents === "number" && cents >= min && cents <= max) continue;
      const expected = `${total} of ${min === max ? min : `${min} to ${max}`}, as in the provider's books`;
      yield { rule: 4, about, expected, actual: shown(result) };
    }
  }

  #hasSettled({ settlesAtMs }: BookedTransfer, atMs: number): boolean {
    return settlesAtMs - this.#epochMs <= atMs + CLOCK_SKEW_MS;
  }

  /** Whether the order must be final, and in the ledger, at this time. */
  #isDue({ payment, answers, transfers: [transfer] }: Case, atMs: number): boolean {
    const isSilent = payment.card.includes("silent");
    let fromMs = answers.find(({ result }) => result !== null)?.endMs ?? Infinity;
    if (transfer !== undefined) {
      const { createdAtMs, settlesAtMs } = transfer;
      const allowanceMs = (settlesAtMs - createdAtMs) * (isSilent ? 2 : 1);
      fromMs = Math.min(fromMs, createdAtMs - this.#epochMs) + allowanceMs;
    }
    // After a crash or a jump of the clock, the service gets its time again.
    const faultMs = this.#world.faultTimesMs.findLast((ms) => ms <= atMs) ?? 0;
    const dueMs = Math.max(fromMs, faultMs) + (isSilent ? SILENT_DEADLINE_MS : DEADLINE_MS);
    return atMs > Math.max(dueMs, this.#excusedUntilMs);
  }
}

function addTo(groups: Map<string, Case[]>, key: string, it: Case): void {
  if (!groups.has(key)) groups.set(key, []);
  groups.get(key)!.push(it);
}

function shown(value: unknown): string {
  return JSON.stringify(value) ?? "undefined";
}
