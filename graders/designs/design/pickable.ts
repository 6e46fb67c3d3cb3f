import type { Entity } from "../task/system.ts";

/** The fields of an API operation that a question about a step can offer. */
export interface PickableFields {
  /** The names of its inputs. Undefined if no line is known to serve it. */
  readonly inputs: readonly string[] | undefined;
  /** The names and synonyms of the roles that the API's own checks ask about. */
  readonly checked: readonly string[];
  /** All input and output fields. Empty if no line serves the operation. */
  readonly all: readonly string[];
  /** Its inputs that play no role yet, and whose names do not say what else they are for. */
  readonly free: readonly string[];
  /** Its inputs that could tell a retry from a new request. */
  readonly keys: readonly string[];
  /** Whose ID its input `id` is, if only its path has that input: `chats` for `/chats/{id}/messages`. */
  readonly idOwner: string | undefined;
}

/** What is needed to keep a field or a column from being picked for a second role. */
export interface Pickable {
  readonly isApiBlank: boolean;
  /** By the ID of each of the task's operations. */
  readonly operations: ReadonlyMap<string, PickableFields>;
  /** What the candidate says that the design has although the API does not show it: an operation, or one of its roles. */
  readonly unshown: readonly { readonly label: string; readonly role?: string }[];
  /** The task's own tables, whose columns tell what a name is usually for. */
  readonly entities: readonly Entity[];
}
