import { onUnhandledRejection } from "../host.ts";

/**
 * Collects the reasons of unhandled rejections until `stop` is called. The host reports one after the
 * microtasks of its turn, so read `reasons` only after a macrotask.
 */
export function watchRejections(): {
  readonly reasons: readonly unknown[];
  readonly stop: () => void;
} {
  const reasons: unknown[] = [];
  return { reasons, stop: onUnhandledRejection((reason) => reasons.push(reason)) };
}
