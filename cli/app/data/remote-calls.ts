import type { AppMessage, ServerMessage } from "../../workspace/api/messages.ts";
import { type CallOptions, type Refusal, WorkspaceError } from "../../workspace/api/operation.ts";
import type { Operations } from "../../workspace/api/workspace.ts";

export type Call = (
  name: string,
  input: unknown,
  options?: CallOptions<unknown>,
) => Promise<unknown>;

interface PendingCall extends CallOptions<unknown> {
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: Error) => void;
}

/** The calls that await an answer from `kata open`, or from the static site's engine. */
export class RemoteCalls {
  readonly #send: (message: AppMessage) => void;
  readonly #pending = new Map<number, PendingCall>();
  #nextId = 0;

  constructor(send: (message: AppMessage) => void) {
    this.#send = send;
  }

  readonly call: Call = async (operation, input, options = {}) => {
    options.signal?.throwIfAborted();
    const id = this.#nextId++;
    this.#send({ kind: "call", id, operation, input });
    options.signal?.addEventListener("abort", () => this.#send({ kind: "cancel", id }));
    return await new Promise((resolve, reject) =>
      this.#pending.set(id, { ...options, resolve, reject }),
    );
  };

  receive(message: Extract<ServerMessage, { readonly id: number }>): void {
    const call = this.#pending.get(message.id);
    if (message.kind === "update") return call?.onUpdate?.(message.value);
    this.#pending.delete(message.id);
    if (message.kind === "refusal") call?.reject(new WorkspaceError(message.refusal));
    else call?.resolve(message.value);
  }

  rejectAll(refusal: Refusal): void {
    for (const { reject } of this.#pending.values()) reject(new WorkspaceError(refusal));
  }
}

/** Turns names such as `files.read` into functions. */
export function remoteOperations(names: readonly string[], call: Call): Operations {
  const areas: Record<string, Record<string, unknown>> = {};
  for (const name of names) {
    const [area = "", operation = ""] = name.split(".");
    (areas[area] ??= {})[operation] = call.bind(undefined, name);
  }
  return areas as unknown as Operations;
}
