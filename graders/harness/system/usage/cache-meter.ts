import type { Footprint } from "./footprint.ts";

/** A real cache evicts what nobody reads, so a longer lifetime counts as a day. */
const MAX_LIFETIME_MS = 86_400_000;

interface Entry {
  readonly value: string;
  readonly untilMs: number;
}

/**
 * Charges calls for the room that their entries will take until they expire. An entry from before
 * the act is charged to its first reader, since a warm cache would otherwise look free.
 */
export class CacheMeter {
  readonly #charged = new Map<string, Entry | undefined>();

  /** `entry` is what the key holds after the call. The rest of a replaced entry's life is refunded. */
  charge(call: Footprint, key: string, entry: Entry | undefined, nowMs: number): void {
    const earlier = this.#charged.get(key);
    if (earlier === entry) return;
    this.#charged.set(key, entry);
    const added = byteSecondsLeft(key, entry, nowMs) - byteSecondsLeft(key, earlier, nowMs);
    call.cachedByteSeconds = (call.cachedByteSeconds ?? 0) + added;
  }
}

function byteSecondsLeft(key: string, entry: Entry | undefined, nowMs: number): number {
  if (entry === undefined || entry.untilMs <= nowMs) return 0;
  const leftMs = Math.min(MAX_LIFETIME_MS, entry.untilMs - nowMs);
  return ((key.length + entry.value.length) * leftMs) / 1_000;
}
