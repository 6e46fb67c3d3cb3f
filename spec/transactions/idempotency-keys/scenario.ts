/** Scripted requests, and the words for how they end. */
import { stringify } from "kata/harness";
import type { Json } from "../../../katas/transactions/idempotency-keys/stub.ts";

export interface Request {
  readonly atMs: number;
  readonly server: "A" | "B";
  readonly key: string;
  readonly fingerprint: string;
  readonly takesMs: number;
  readonly work:
    | "succeeds"
    | "returns null"
    | "returns 0"
    | "fails"
    | "fails with a CardError"
    | "throws at once"
    | "fails retryably";
}

export interface Scenario {
  readonly ttlMs: number;
  readonly lockMs: number;
  readonly requests: readonly Request[];
  readonly picks?: readonly number[];
  readonly storeFault?: {
    readonly call: number;
    readonly rejects: "before its effect" | "after its effect";
  };
  readonly caller?: "overwrites its options after passing them";
}

/** What was seen of one request. */
export interface Seen {
  readonly id: number;
  readonly request: Request;
  hasWorked: boolean;
  ending?: string;
  endMs?: number;
}

export const IN_FLIGHT = "rejects with InFlightError";
export const KEY_REUSE = "rejects with KeyReuseError";
export const STORE_ERROR = "rejects with the store's error";

export function resultOf({ id, request }: Seen): Json {
  if (request.work === "returns 0") return 0;
  return request.work === "returns null" ? null : { receipt: id, error: null };
}

/** How a request ends if it does the work itself. */
export function ownEnding(seen: Seen): string {
  if (seen.request.work === "fails retryably") return "rejects with RetryableError";
  if (seen.request.work === "fails with a CardError") return `rejects with CardError: #${seen.id}`;
  if (["fails", "throws at once"].includes(seen.request.work))
    return `rejects with Error: #${seen.id}`;
  return `resolves with ${stringify(resultOf(seen))}`;
}
