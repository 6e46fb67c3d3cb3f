import type { TraceEvent } from "../trace-event.ts";

/**
 * The events that happened before the roots (Lamport 1978), in order: earlier events on the same
 * node or client, and their causes. Timers that caused nothing in the cone are skipped.
 */
export function causalCone(trace: readonly TraceEvent[], roots: readonly number[]): TraceEvent[] {
  const inCone = new Set<number>(roots);
  /** Nodes and clients with an event in the cone, so that all their earlier events count. */
  const tracked = new Set<string>();
  const cone: TraceEvent[] = [];
  for (let i = trace.length - 1; i >= 0; i -= 1) {
    const event = trace[i]!;
    const { index, kind, node, cause } = event;
    const isNeeded = inCone.has(index);
    if (!isNeeded && !tracked.has(node)) continue;
    // Sends, timers and undeliverable messages are irrelevant unless they caused something in the
    // cone.
    if (!isNeeded && (kind === "send" || kind === "timer" || kind === "dead")) continue;
    cone.push(event);
    inCone.add(cause);
    // A loss happens in transit, so it is not part of the receiver's past.
    if (kind !== "lost") tracked.add(node);
  }
  return cone.toReversed();
}
