import type { ClientOp, ClientScript } from "./clients.ts";
import type { Json, NodeId } from "./node.ts";
import type { Fault } from "./scenario.ts";
import type { Invariant, NodeOutput, TraceEvent } from "./trace-event.ts";

/** How `simulate` sets up, checks and records a run. */
export interface SimulateOptions<Options = unknown> {
  /** The second argument of createNode. */
  readonly options?: Options;
  /** `full` stores every event, `hash` only their combined hash, `off` neither. Default `off`. */
  readonly trace?: "full" | "hash" | "off";
  readonly invariants?: readonly Invariant[];
  /** What clients do once their planned operations are done. */
  readonly onClient?: ClientScript;
  /** How many clients `onClient` drives. Clients with planned operations are always included. */
  readonly clients?: number;
  /** How long a client waits for an answer, in ms; default 1,000. */
  readonly clientTimeoutMs?: number;
  /** Whether an `{ error }` reply guarantees that the operation had no effect; default: never. */
  readonly isDefinite?: (reply: Json) => boolean;
}

/**
 * `settled`: the run reached its end time; `idle`: no events were left; `budget`: too many events
 * in total, or pending; `zeno`: too many at one instant; `threw`: a node threw; `invariant`: an
 * invariant was violated.
 */
export type Outcome = "settled" | "idle" | "budget" | "zeno" | "threw" | "invariant";

/** What a simulated run cost. */
export interface RunStats {
  /** Messages between different nodes. */
  readonly sent: number;
  readonly delivered: number;
  /** Lost in transit, or sent to a node that was down. */
  readonly dropped: number;
  readonly duplicated: number;
  /** The total JSON size of all messages sent. */
  readonly bytes: number;
  /** Messages sent, by their `type`. */
  readonly byType: Readonly<Record<string, number>>;
  /** Storage writes, including deletes. */
  readonly writes: number;
}

/** The result of one scenario. */
export interface Run {
  readonly outcome: Outcome;
  /** Equal for equal runs; empty when the trace is off. */
  readonly hash: string;
  /** The number of events processed: deliveries, timers, requests and the like. */
  readonly events: number;
  /** When the run ended, in ms. */
  readonly endedAt: number;
  /** What the clients saw, in the order of their calls. */
  readonly history: readonly ClientOp[];
  readonly outputs: readonly NodeOutput[];
  readonly stats: RunStats;
  readonly violation?: { readonly name: string; readonly detail: string; readonly event: number };
  /** With `threw`: names the node and handler. Its `cause` is what the handler threw. */
  readonly error?: Error;
  /** With `budget` and `zeno`: which limit was exceeded, and by what traffic. */
  readonly reason?: string;
  readonly trace: readonly TraceEvent[];
  /** The random faults that occurred, as explicit faults that would reproduce them. */
  readonly injected: readonly Fault[];
  /** @internal An alias of `injected`, which specs in stored packs may use. */
  readonly struck: readonly Fault[];
  isUp(node: NodeId): boolean;
  storage(node: NodeId): Readonly<Record<string, Json>>;
}
