import type { Arrow } from "../../model/listing.ts";
import type { OpenPoint } from "../../model/open-point.ts";
import type { ProviderAction } from "../../model/run.ts";
import type {
  Access,
  Assignment,
  Condition,
  Expr,
  TransactionControl,
} from "../../model/statement.ts";
import { memoized } from "../../text/memoized.ts";
import type { Schema } from "../tables/database.ts";

/** A request or a job, ready to run. Every name in it resolves. */
export interface Program {
  /** The request's ID. Absent for a job. */
  readonly request?: string;
  /** The box that runs its first statement. */
  readonly box: string;
  /** The period of a job's timer. */
  readonly everySeconds?: number;
  /** Whether it looks for work, as a job does, and a request that a timer starts. */
  readonly isPolling: boolean;
  readonly code: readonly Instruction[];
  /** The lines behind a queue or an outbox, which a crash of the request's server cannot lose. */
  readonly handedOffLines: readonly number[];
  /** The names that are declared as `new id`. */
  readonly newIds: readonly string[];
}

export type Instruction =
  | StatementInstruction
  | CommandInstruction
  | TestInstruction
  | (Arrow & { readonly op: "control"; readonly control: TransactionControl })
  /** A step outside the stores. It has an `action` if it calls a provider, and an `effect` if a scenario counts it. */
  | (Arrow & {
      readonly op: "effect";
      readonly action?: ProviderAction;
      readonly effect?: StatedEffect;
    })
  | { readonly op: "let"; readonly line: number; readonly name: string; readonly value: Expr }
  | { readonly op: "jump"; readonly to: number }
  /** `finish` ends the call with a success. `go on` says that the call continues after a branch. */
  | { readonly op: "stop" | "retry" | "finish" | "go on" }
  | { readonly op: "reply"; readonly isSuccess: boolean }
  /** Repeats the instructions before `end` for each item of these lists, under these names. */
  | {
      readonly op: "each";
      readonly names: readonly LoopName[];
      readonly end: number;
    }
  | { readonly op: "next" }
  /** Waits until this box has finished its earlier calls for the same key. */
  | { readonly op: "owner"; readonly box: string; readonly key: Expr | undefined }
  /** Lets this box serve its next call. */
  | { readonly op: "release"; readonly box: string }
  | { readonly op: "atomic"; readonly isOn: boolean }
  /** Runs a program after a delay, with this call's values. */
  | (Arrow & {
      readonly op: "schedule";
      readonly program: number;
      readonly afterSeconds: number;
      readonly isInMemory: boolean;
    });

export interface LoopName {
  readonly list: string;
  readonly item: string;
  /** Whether it is a column that takes the place of an input, as `night` does in `loop each row`. */
  readonly hidesInput?: boolean;
}

export interface StatedEffect {
  readonly name: string;
  readonly text: string;
  /** What it carries. */
  readonly values: readonly { readonly input: string; readonly value: Expr }[];
  /** A provider's idempotency key. */
  readonly key?: Expr;
}

interface StoreInstruction extends Arrow {
  /** What follows a miss: the default stop, a test of the design's own, or the next step. */
  readonly onMiss: "stop" | "test" | "go on";
  /** The name of its single result, as in `n = INCR hits`. */
  readonly resultName?: string;
  /** The inputs and new IDs that it gives a value, as `RETURNING id AS holdId` does. */
  readonly chooses?: readonly string[];
}

export interface StatementInstruction extends StoreInstruction {
  readonly op: "statement";
  readonly statement: Access;
  /** The assignments that no condition depends on, and whose values are unknown. They are only shown. */
  readonly unrun: readonly Assignment[];
  /** The same for each of the statement's `furtherRows`. */
  readonly furtherUnrun?: readonly (readonly Assignment[])[];
  /** What it does to contested data, if a scenario counts `keptUpdates`. */
  readonly claim?: "takes" | "may undo";
  /** Whether it inserts rows that must each be stored, such as a ledger's entries. */
  readonly isRecord?: true;
  /** Whether it repeats an earlier update of its request, so that a miss turns nobody away. */
  readonly isRepeat?: true;
  /** The names that the statement reads. */
  readonly reads: readonly string[];
}

export interface CommandInstruction extends StoreInstruction {
  readonly op: "command";
  readonly name: string;
  readonly args: readonly Expr[];
  /** The reply that means that a conditional command has done nothing. */
  readonly missesWith?: "nothing" | "value";
  /** The names for the items of the reply, as with the fields of `HMGET`. */
  readonly reads: readonly string[];
}

export interface TestInstruction {
  readonly op: "test";
  readonly line: number;
  readonly action: "stop" | "retry" | "branch";
  readonly when: Condition;
  readonly isNegated: boolean;
  /** Where to go on if the test is not met. */
  readonly otherwise: number;
  /** Whether the instructions that it then skips include a write, other than one that cleans up before a refusal. */
  readonly guardsWrite: boolean;
}

/** A table's starting rows: one for each combination of the inputs in its values. */
export interface StartRow {
  readonly box: string;
  readonly table: string;
  readonly values: readonly Assignment[];
  /** The columns that identify a row. */
  readonly keys: readonly string[];
  /** The columns whose values the worksheet states. */
  readonly stated: readonly string[];
  /** By column: the values from the user's statements, as SQL. */
  readonly candidates: Readonly<Record<string, readonly string[]>>;
}

/** Something that kata has not run, and that might have prevented a failure. */
export interface Doubt {
  readonly point: OpenPoint;
  /** What it might have prevented: any failure of a call to `request`, a refusal, a lost payment, and so on. */
  readonly prevents: "anything" | "refusal" | "lost payment" | "repeated effect" | "failed retry";
  /** The requests after which it has any effect. */
  readonly after: readonly string[];
}

/** Everything that the scenarios of one challenge run. It is plain JSON. */
export interface Plan {
  readonly programs: readonly Program[];
  /** By the name of the box. */
  readonly schemas: Readonly<Record<string, Schema>>;
  readonly startRows: readonly StartRow[];
  readonly startCommands: readonly CommandInstruction[];
  /** The columns that a run shows of each table. The rows of a contested table are always shown. */
  readonly shown: readonly {
    box: string;
    table: string;
    columns: readonly string[];
    isContested: boolean;
  }[];
  /** The inputs that some statement uses. */
  readonly inputs: readonly string[];
}

/** The form in which names are compared: `seat_id` and `seatID` are one name, but `seatIds` is another. */
export const nameKey: (name: string) => string = memoized((name) =>
  name.toLowerCase().replaceAll("_", ""),
);

/** Whether a Redis command only sets a key's expiry. Nobody means its reply by `result`. */
export function setsExpiry(command: string): boolean {
  return /^P?EXPIRE/.test(command);
}
