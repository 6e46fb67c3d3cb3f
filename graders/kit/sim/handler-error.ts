import { show } from "./show.ts";

const MAX_LENGTH = 160;

/** A node's handler threw or did something forbidden. */
export class HandlerError extends Error {
  override readonly name = "HandlerError";

  /** The node, handler and arguments: `n1.onTimer("tick")`. */
  readonly call: string;

  constructor(call: string, cause: unknown) {
    const reason = cause instanceof Error ? String(cause) : show(cause);
    super(`${call} threw ${reason}`, { cause });
    this.call = call;
  }
}

/** Formats a call like `n1.onTimer("tick")`. Arguments are JSON, truncated if long. */
export function describeCall(node: string, handler: string, ...args: unknown[]): string {
  const shown = args.map((arg) => {
    const text = JSON.stringify(arg) ?? "undefined";
    return text.length > MAX_LENGTH ? `${text.slice(0, MAX_LENGTH)}…` : text;
  });
  return `${node}.${handler}(${shown.join(", ")})`;
}
