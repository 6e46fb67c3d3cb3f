import type { Item } from "../../text/item.ts";

export type MethodClass = "create" | "read" | "update" | "delete" | "stream";

/** What the first line of an operation says. */
export interface OperationHead {
  readonly form: "http" | "call" | "stream";
  /** How a message refers to it: `POST /tweets`, `postTweet`. */
  readonly name: string;
  /** The HTTP method, in uppercase. */
  readonly method?: string;
  readonly classes: readonly MethodClass[];
  /** Words of the name or path, singular, without versions and parameters. */
  readonly words: readonly string[];
  /** Path segments without versions and parameters, or the name. */
  readonly segments: readonly string[];
  /** The parameter that a path ends in: it names one item, not a collection. */
  readonly item?: string;
  /** The text after the path or name. */
  readonly rest: string;
}

/** An operation as the candidate wrote it, with the lines that belong to it. */
export interface WrittenOperation extends OperationHead {
  /** First line, as written. */
  readonly text: string;
  readonly line: number;
  /** The operation's lines after the first. */
  readonly details: readonly string[];
  /** All of its text, which is searched for the operation's `needs`. */
  readonly all: Item;
  /** The request: the text between the path or name and the arrow. */
  readonly input: string;
  /** The response. */
  readonly output: string;
}
