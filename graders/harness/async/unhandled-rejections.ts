/** A rejection that still had no handler at the end of its event loop turn. */
export interface UnhandledRejection {
  readonly reason: unknown;
}

/**
 * Collects unhandled rejections until `stop` is called. Node reports one after the microtasks of
 * its turn, so read `unheard` only after a macrotask.
 */
export function watchRejections(): {
  readonly unheard: readonly UnhandledRejection[];
  readonly stop: () => void;
} {
  const unheard: UnhandledRejection[] = [];
  const record = (reason: unknown): void => void unheard.push({ reason });
  process.on("unhandledRejection", record);
  return { unheard, stop: () => process.off("unhandledRejection", record) };
}
