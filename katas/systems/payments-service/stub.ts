import type { Infra, LogBatch, Transfer } from "kata/kit";

export type Status = "pending" | "succeeded" | "failed";

/** IDs and merchants are 1 to 32 letters and digits. Amounts are positive integers. */
export interface Payment {
  paymentId: string;
  merchant: string;
  cents: number;
  /** A token that only the provider understands. */
  card: string;
}

export interface Refund {
  paymentId: string;
  /** Unique only among the refunds of this payment. */
  refundId: string;
  cents: number;
}

/** The merchant is owed the difference. */
export interface Balance {
  paidCents: number;
  refundedCents: number;
}

export interface Service {
  pay(payment: Payment): Promise<Status>;

  refund(refund: Refund): Promise<Status>;

  /** The status of a payment or, with `refundId`, of one of its refunds. */
  status(request: { paymentId: string; refundId?: string }): Promise<Status | null>;

  balance(request: { merchant: string }): Promise<Balance>;

  /** The provider reports the status of a transfer here. */
  onWebhook?(transfer: Transfer): Promise<void>;

  /** Only if you use the queue. */
  onMessage?(body: string): Promise<void>;

  /** Only if you use the log. */
  onRecords?(batch: LogBatch): Promise<void>;
}

/** Runs whenever an instance boots. */
export function createService(infra: Infra): Service {
  throw new Error("unimplemented: createService");
}
