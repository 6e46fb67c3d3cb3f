/** A command's reply. An error is thrown as `CannotRun`, since no design intends one. */
export type Reply = string | number | null | readonly Reply[];

/** The keys, and each connection's `WATCH` and `MULTI`. It is immutable, plain JSON, and equal states have equal JSON. */
export interface Redis {
  readonly keys: Readonly<Record<string, unknown>>;
}

export declare const EMPTY_REDIS: Redis;

export interface Connection {
  readonly session: string;
  readonly nowSeconds: number;
}

/** Runs one command, such as `["SET", "hold:14C", "ana", "NX", "EX", "600"]`, `["MULTI"]` or `["EVAL", source, "1", key]`. */
export declare function runCommand(
  redis: Redis,
  words: readonly string[],
  connection: Connection,
): { readonly redis: Redis; readonly reply: Reply };

/** Ends a connection, and so forgets its `WATCH` and its queued commands. */
export declare function closeConnection(redis: Redis, session: string): Redis;

/** Each live key with its value as text, and when it expires, for showing a run. */
export declare function keysOf(
  redis: Redis,
  nowSeconds: number,
): { readonly key: string; readonly value: string; readonly expiresAtSeconds?: number }[];

export declare function canRunCommand(name: string): boolean;

/** The first part of a Lua script that kata cannot run, as code. Undefined if it can run the script. */
export declare function unsupportedInScript(source: string): string | undefined;
