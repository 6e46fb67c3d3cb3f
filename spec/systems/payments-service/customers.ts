import type { RequestOptions, RequestTo, Users, World, WrongAnswer } from "kata/harness/system";
import type { Payment, Refund, Service } from "../../../katas/systems/payments-service/stub.ts";
import { Audit, type Order } from "./audit.ts";

/** How long a service gets to catch up after the provider was slow or down. */
export const RECOVERY_MS = 300_000;
/** A client that sends its request once, and does not wait for the answer. */
export const LEAVES: RequestOptions = { tries: 1, mayFail: true };

/** The buyers and the merchants. */
export class Customers implements Users {
  /** The payments and refunds of this run. */
  readonly orders: Order[] = [];
  /** The payments that an act starts with. */
  readonly history: readonly Order[];
  readonly #world: World<Service>;
  readonly #refunds = new Map<string, Refund[]>();
  #excusedUntilMs = 0;

  constructor(world: World<Service>, earlier: Customers | undefined) {
    this.#world = world;
    this.history = earlier?.orders ?? [];
  }

  pay(details: Partial<Payment> = {}, options?: RequestOptions): Order {
    const number = this.history.length + this.orders.length + 1;
    // Short IDs keep a trace readable. Long ones give a long history its real size.
    const paymentId = number < 10 ? `p${number}` : `p${String(number).padStart(19, "0")}`;
    const payment = { paymentId, merchant: "shop", cents: 100_000, card: "visa", ...details };
    return this.#place({ payment, startMs: this.#world.nowMs }, options);
  }

  /** If refunds of one amount ended differently, the audit could not tell whose transfer is whose. */
  refund(payment: Payment, aboutCents: number, options?: RequestOptions): Order {
    const earlier = this.#refunds.get(payment.paymentId) ?? [];
    const twin = earlier.findLast(({ cents }) => cents === aboutCents);
    const isFree = twin === undefined || this.#hasSucceeded(twin);
    return this.refundExactly(payment, isFree ? aboutCents : aboutCents + earlier.length, options);
  }

  /** An earlier refund may have the same amount only if both must succeed. */
  refundExactly(payment: Payment, cents: number, options?: RequestOptions): Order {
    const { paymentId } = payment;
    const earlier = this.#refunds.get(paymentId) ?? [];
    const refund = { paymentId, refundId: `r${earlier.length + 1}`, cents };
    this.#refunds.set(paymentId, [...earlier, refund]);
    return this.#place({ payment, refund, startMs: this.#world.nowMs }, options);
  }

  send({ payment, refund }: Order, options?: RequestOptions): void {
    if (refund === undefined) this.#world.request("pay", payment, options);
    else this.#world.request("refund", refund, options);
  }

  askStatus({ payment: { paymentId }, refund }: Order, via?: number): void {
    this.#world.request(
      "status",
      { paymentId, ...(refund && { refundId: refund.refundId }) },
      { via },
    );
  }

  /** Suspends the deadlines while the provider is in trouble, and during the recovery. */
  excuse(troubleMs: number): void {
    this.#excusedUntilMs = this.#world.nowMs + troubleMs + RECOVERY_MS;
  }

  wrongAnswers(): Iterable<WrongAnswer> {
    return new Audit(
      this.#world,
      [...this.history, ...this.orders],
      this.#excusedUntilMs,
    ).wrongAnswers();
  }

  #place(order: Order, options?: RequestOptions): Order {
    this.orders.push(order);
    this.send(order, options);
    return order;
  }

  #hasSucceeded({ paymentId, refundId }: Refund): boolean {
    const confirms = ({ args, result }: RequestTo<Service, "status">): boolean =>
      args.paymentId === paymentId && args.refundId === refundId && result === "succeeded";
    return this.#world.requestsTo("status").some(confirms);
  }
}
