import { CannotRun } from "../../values/value.ts";
import { blame } from "../check.ts";
import type { Keyspace } from "../keyspace.ts";
import type { Commands, Result } from "./command.ts";
import { HASH_COMMANDS } from "./hashes.ts";
import { KEY_COMMANDS } from "./keys.ts";
import { LIST_COMMANDS } from "./lists.ts";
import { SET_COMMANDS } from "./sets.ts";
import { SORTED_SET_COMMANDS } from "./sorted-sets.ts";
import { STRING_COMMANDS } from "./strings.ts";

/** The commands that a script can call, too. */
export const DATA_COMMANDS: Commands = {
  ...KEY_COMMANDS,
  ...STRING_COMMANDS,
  ...HASH_COMMANDS,
  ...LIST_COMMANDS,
  ...SET_COMMANDS,
  ...SORTED_SET_COMMANDS,
};

/** Looks up a command and counts its arguments, which is all that Redis checks before it queues one. */
export function prepare(
  commands: Commands,
  words: readonly string[],
): (keyspace: Keyspace) => Result {
  const [name = "", ...args] = words;
  const command = commands[name.toUpperCase()];
  if (command === undefined) throw new CannotRun(name);
  const [arity, run] = command;
  if (arity < 0 ? words.length < -arity : words.length !== arity)
    throw new CannotRun(words.join(" "));
  return (keyspace) => blame(words.join(" "), () => run(keyspace, ...args));
}
