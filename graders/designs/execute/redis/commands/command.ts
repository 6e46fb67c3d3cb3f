import type { Keyspace } from "../keyspace.ts";

/** A reply in which a status such as `OK` still differs from text, as it does for a script. */
export type Result = string | number | null | { readonly ok: string } | readonly Result[];

export const OK: Result = { ok: "OK" };

type Run = (keyspace: Keyspace, ...args: string[]) => Result;

/** `arity` is what `COMMAND INFO` reports: the number of words with the name, or if negative, their minimum. */
export type Command = readonly [arity: number, run: Run];

export type Commands = Readonly<Record<string, Command>>;
