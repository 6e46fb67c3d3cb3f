import { spellingOf } from "./own-values.ts";
import type { ColumnValue } from "../task/column-values.ts";
import { wordsOf } from "../text/words.ts";

export type RowState = "pending" | "done" | "failed";

/** The words that mean one state in any design. "Sent" and "accepted" are missing, since they often begin a row's life. */
const WORDS: Readonly<Record<RowState, string>> = {
  failed:
    "failed failure error errored declined rejected canceled cancelled aborted expired dead deleted",
  pending:
    "pending queued waiting awaiting progress processing running started initiated unsent unpaid " +
    "unprocessed unpublished uploading transcoding encoding sending charging searching retrying",
  done: "done complete completed finished succeeded success successful processed paid published ready",
};

const NEGATIONS = ["not", "no", "non", "partially", "partly"];

/** The state that a value's own words name: `status = 'failed'`, or `published = false`. */
export function stateByWording(entry: ColumnValue): RowState | undefined {
  const value = spellingOf(entry);
  if (value !== "true" && value !== "false") return stateIn(entry.value);
  const state = stateIn(entry.column);
  if (value === "true") return state;
  return state === "done" ? "pending" : undefined;
}

function stateIn(name: string): RowState | undefined {
  const words = wordsOf(name);
  if (words.some((word) => NEGATIONS.includes(word))) return undefined;
  const isIn = (state: RowState, word = ""): boolean => WORDS[state].split(" ").includes(word);
  if (words.some((word) => isIn("pending", word))) return "pending";
  if (isIn("failed", words.at(-1))) return "failed";
  // `upload_complete` and `ready_to_ship` end only one stage.
  const [only, ...others] = words.filter((word) => word !== "is");
  return others.length === 0 && isIn("done", only) ? "done" : undefined;
}
