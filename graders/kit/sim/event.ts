import type { Json } from "./node.ts";
import type { Due } from "./queue.ts";

/** A scheduled event. */
export interface Event extends Due {
  readonly kind:
    | "boot"
    | "crash"
    | "pause"
    | "resume"
    | "skew"
    | "deliver"
    | "timer"
    | "invoke"
    | "request"
    | "response"
    | "give-up";
  /** The index of the target node, or of the client for a client event. */
  readonly to: number;
  /** The sender's index, a timer's boot, or a fault's duration or amount. */
  readonly from: number;
  readonly data: Json;
  /** A timer's tag or a request's ticket. */
  readonly name: string;
  /** A timer's ID. */
  readonly id: number;
  readonly cause: number;
}

/** Schedules an event. Omitted fields get empty defaults. */
export type Schedule = (
  time: number,
  kind: Event["kind"],
  to: number,
  cause: number,
  more?: Partial<Pick<Event, "name" | "data" | "from" | "tie" | "id">>,
) => void;
