import type { Instruction } from "../compile/program.ts";
import type { Redis } from "../redis/redis.ts";
import type { Database, Row } from "../tables/database.ts";
import type { StepResult } from "../../model/run.ts";
import type { Value } from "../values/value.ts";

/** Values by `nameKey`. A name has one value for each item of a list, or for each row that was read. */
export type Values = Readonly<Record<string, readonly Value[]>>;

/** A call or a job that is under way. */
export interface Process {
  /** Identifies its connections. */
  readonly session: string;
  /** An index into the plan's programs. */
  readonly program: number;
  /** An index into the scenario's calls. Absent for a job. */
  readonly call?: number;
  /** The index of its next instruction. */
  readonly at: number;
  /** Its inputs, and the values of its `let`s. */
  readonly given: Values;
  readonly read: Values;
  readonly loops: readonly Loop[];
  /** The boxes in which it has an open transaction. */
  readonly transactions: readonly string[];
  /** The instructions that are queued in a Redis `MULTI`. */
  readonly queued?: readonly number[] | undefined;
  /** The Redis keys that it has created with `NX`. */
  readonly heldKeys: readonly string[];
  readonly retries: number;
  readonly isAtomic?: boolean | undefined;
  /** The outcome that a reply or a rollback has stated. */
  readonly isSuccess?: boolean | undefined;
  /** The line at which it left its main path, while nothing has said what that means for the caller. */
  readonly unclearAt?: { readonly line: number; readonly isMiss: boolean } | undefined;
  /** Whether the provider has taken this call's money. */
  readonly isCharged?: boolean | undefined;
  /** Its update that only a winner may keep. */
  readonly claim?: { readonly box: string; readonly isCommitted: boolean } | undefined;
}

export interface Loop {
  /** The index of its `each` instruction. */
  readonly start: number;
  readonly lists: Values;
  readonly index: number;
  /** The inputs that its rows hide. */
  readonly hidden: Values;
  /** The transactions that were open before the loop. */
  readonly transactions: readonly string[];
}

/** How a call has ended. `skipped` is a call whose earlier request did not succeed. */
export type CallState =
  | "pending"
  | "skipped"
  | "succeeded"
  | "refused"
  | "refused and charged"
  | "refused and stored"
  | "crashed";

/** An effect that has happened, such as an offer or a charge. */
export interface Sent {
  readonly effect: string;
  /** For a provider: its action, or the line of a call that names none. */
  readonly kind: string;
  /** A provider's idempotency key. */
  readonly key: Value;
  /** An index into the scenario's calls. Undefined for a job. */
  readonly call: number | undefined;
  readonly values: Values;
  /** Whether a call has answered it. */
  readonly isTaken?: true;
  /** Whether a row that records it has hit a duplicate key, and its call has gone on. */
  readonly isRecordDropped?: true;
}

/** What all calls and jobs share. It is immutable, plain JSON. */
export interface World {
  readonly nowSeconds: number;
  /** By the name of the box. */
  readonly databases: Readonly<Record<string, Database>>;
  readonly caches: Readonly<Record<string, Redis>>;
  /** The session that each owner is serving, by the owner's box and key. */
  readonly owners: Readonly<Record<string, string>>;
  readonly sent: readonly Sent[];
  /** The delayed programs, the earliest first. */
  readonly timers: readonly {
    readonly dueSeconds: number;
    readonly program: number;
    /** The session whose crash loses it. */
    readonly inMemoryOf?: string;
    readonly given: Values;
    readonly read: Values;
  }[];
}

/** Something that has happened, with all that is needed to show it. */
export interface Event {
  /** The process before the instruction. Absent for the clock. */
  readonly process?: Process;
  readonly instruction?: Instruction;
  readonly result: StepResult;
  /** The rows on which a statement's condition was evaluated. */
  readonly examined?: readonly Row[];
  /** For a check: which of the rows that were read decided it. */
  readonly rowIndex?: number;
  readonly stopsByDefault?: true;
  /** Whether a row that records the call's effect has hit a duplicate key here. */
  readonly dropsRecord?: true;
  readonly sent?: Sent;
  /** How the call has ended, if it ends here. */
  readonly ends?: CallState;
  readonly after: World;
}
