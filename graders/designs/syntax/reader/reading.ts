import type { Access, Script, TransactionControl } from "../../model/statement.ts";
import type { BoxKind } from "../../problem/capacities.ts";
import type { ArrowKind } from "./arrow.ts";
import type { Operation } from "./verb-table.ts";

/** Data that a label can name. */
export interface KnownData {
  readonly name: string;
  readonly columns: readonly string[];
  /** Whether the step's target box is known to store this data. */
  readonly isInTarget: boolean;
  /** Whether this entry is only a synonym for other data. Synonyms are not offered as answers. */
  readonly isSynonym?: boolean;
}

/** The context that the label parser has for a step: its boxes, and the known data. */
export interface Surroundings {
  readonly kind: ArrowKind;
  readonly operations: readonly Operation[];
  /** Whether the arrow is dotted, so that the label is a response unless it names an operation exactly. */
  readonly isDotted: boolean;
  /** The names and products of the step's two boxes, the target's name first. */
  readonly boxNames: readonly string[];
  readonly targetKind: BoxKind;
  readonly data: readonly KnownData[];
  /** The IDs of the problem's heavy work. */
  readonly work: readonly string[];
  /** The IDs of the problem's providers. The one without a name is `provider`. */
  readonly providers: readonly string[];
  /**
   * The argument of `call` that the target box's name implies: a provider's ID, `other`, or ""
   * for a bare `call`. Undefined if the name is ambiguous.
   */
  readonly targetProvider: string | undefined;
}

/** One operation of a step. */
export interface ReadPart {
  /** Empty for a plain call, for a response, and if the operation is ambiguous. */
  readonly verb: Operation | "";
  /** The name of the data, work or provider that the operation is about. Empty if it has none. */
  readonly data: string;
  /** What a read or a write says about its rows. */
  readonly statement?: Access | Script;
  /** The check after its statement, as written: "and stop if status = 'sold'". */
  readonly check?: string;
  /** The attributes that follow from the statement, the phrases and the brackets. If several set one, the later wins. */
  readonly attributes: ReadonlyMap<string, string>;
  /** The index of this operation's statement in the label. */
  readonly index: number;
  /** Whether the label uses kata's own verb for the operation, such as `write`, rather than a synonym. */
  readonly hasOwnVerb: boolean;
}

/** A part of a label that has more than one interpretation, so that kata must ask the user. */
export interface Ambiguity {
  /**
   * What is ambiguous:
   * - `operation` or `data`: the label does not name it.
   * - `words` or `condition`: unparsed text could change the verdict.
   * - `transaction`: two writes are not joined by `+`, so they may or may not be one transaction.
   */
  readonly about: "operation" | "data" | "words" | "condition" | "transaction";
  /** The ambiguous words, as written. */
  readonly words: string;
  /** The index in `Reading.parts` of the operation that it concerns. */
  readonly part: number;
}

/** A parsed label. If it has any ambiguity, no part of it may be graded or stored. */
export interface Reading {
  readonly parts: readonly ReadPart[];
  /** When the step runs, by the names in `TIMING`. */
  readonly timing: ReadonlyMap<string, string>;
  /** The statements that begin or end a transaction, each with its index in the label. */
  readonly controls: readonly (TransactionControl & { readonly index: number })[];
  /** Whether the label has no step at all, as `BEGIN` and `SELECT now()` have none. */
  readonly isBookkeeping: boolean;
  /** Whether `browser` comes only from a redirect's HTTP status, which a header can override. */
  readonly isCachedByStatus: boolean;
  /** The runs of words that were ignored, because they cannot affect the step. */
  readonly ignored: readonly string[];
  /** The text after the brackets, or after `//`. */
  readonly comment: string;
  readonly ambiguities: readonly Ambiguity[];
}
