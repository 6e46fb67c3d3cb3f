import type { Output, OutputRule } from "../check/history.ts";
import type { Json, NodeId } from "./node.ts";
import type { ClientOp } from "./clients.ts";

/**
 * Nodes: `boot`, `crash`, `pause`, `resume`, `skew` (the clock jumped), `timer` (one fired), `emit`
 * (an output), `skipped` (a crash that would have left too many nodes down).
 * Messages: `send`, then `deliver`, `lost` (in transit) or `dead` (the receiver was down).
 * Storage: `write`, `delete`.
 * Clients: `invoke` (a request is sent), `request` (it reaches the node), `reply` (the node
 * answers), `return` (the reply arrives), `give-up` (the client times out), `unreachable` (the node
 * was down).
 */
export type EventKind =
  | "boot"
  | "crash"
  | "skipped"
  | "pause"
  | "resume"
  | "skew"
  | "timer"
  | "send"
  | "deliver"
  | "lost"
  | "dead"
  | "write"
  | "delete"
  | "emit"
  | "invoke"
  | "request"
  | "reply"
  | "return"
  | "give-up"
  | "unreachable";

/** One thing that happened. */
export interface TraceEvent {
  /** Its number in the run; later events have larger numbers. */
  readonly index: number;
  /** True time, in ms. */
  readonly at: number;
  readonly kind: EventKind;
  /** Where: a node or a client. */
  readonly node: NodeId;
  /** The other end of a message, request or reply. */
  readonly peer: NodeId | undefined;
  /** The message, output, request, reply or stored value. */
  readonly data: Json | undefined;
  /**
   * A timer's tag, a write's key, why a message was lost, or the effect after which a node crashed.
   */
  readonly note: string | undefined;
  /** Number of the event that led to it, -1 for none. */
  readonly cause: number;
}

/** What an invariant can inspect besides the event. It excludes the nodes' private state. */
export interface World {
  /** True time, in ms. */
  readonly now: number;
  readonly nodeIds: readonly NodeId[];
  isUp(node: NodeId): boolean;
  /** How often the node has booted. */
  bootOf(node: NodeId): number;
  readonly outputs: readonly NodeOutput[];
  readonly history: readonly ClientOp[];
}

/** A value that a node emitted, and when. */
export interface NodeOutput<Out = Json> extends Output<Out> {
  /** True time, in ms. */
  readonly at: number;
}

/** What must hold after every event. */
export interface Invariant {
  readonly name: string;
  /** The event kinds to check; default: all. Fewer kinds run faster. */
  readonly on?: readonly EventKind[];
  /**
   * Starts one run. The returned function is called with each event and returns a message on a
   * violation.
   */
  readonly start: () => (event: TraceEvent, world: World) => string | undefined;
}

/** Turns an output rule into an invariant. */
export function onOutputs<Out>({ name, start }: OutputRule<Out>): Invariant {
  return {
    name,
    on: ["emit"],
    start: () => {
      const judge = start();
      return ({ node, data, index }, world) => {
        return judge({ node, boot: world.bootOf(node), out: data as Out, index });
      };
    },
  };
}
