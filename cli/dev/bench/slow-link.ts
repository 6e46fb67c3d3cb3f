import { setTimeout } from "node:timers/promises";
import { gzipSync } from "node:zlib";
import type { StaticHost } from "../site/static-host.ts";

const BYTES_PER_MS = 200;
const LATENCY_MS = 150;
/** Downloads take turns in parts of this size. */
const TURN_BYTES = 4_000;

/** Delays a host's answers as one link of 1.6 Mbit/s and 150 ms would, if the host compressed them. */
export function slowLink(): NonNullable<StaticHost["delay"]> {
  let freeAtMs = 0;
  return async (_path, content) => {
    const arrival = setTimeout(LATENCY_MS);
    let bytesLeft = gzipSync(content).length;
    await arrival;
    for (; bytesLeft > 0; bytesLeft -= TURN_BYTES) {
      const turnMs = Math.min(bytesLeft, TURN_BYTES) / BYTES_PER_MS;
      freeAtMs = Math.max(freeAtMs, performance.now()) + turnMs;
      await setTimeout(freeAtMs - performance.now());
    }
  };
}
