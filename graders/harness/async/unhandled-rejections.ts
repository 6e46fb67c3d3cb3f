/**
 * Collects the reasons of unhandled rejections until `stop` is called. Node reports one after the
 * microtasks of its turn, so read `reasons` only after a macrotask.
 */
export function watchRejections(): {
  readonly reasons: readonly unknown[];
  readonly stop: () => void;
} {
  const reasons: unknown[] = [];
  const record = (reason: unknown): void => void reasons.push(reason);
  process.on("unhandledRejection", record);
  return { reasons, stop: () => process.off("unhandledRejection", record) };
}
