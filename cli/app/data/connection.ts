import type { AppMessage, ServerMessage, Welcome } from "../../workspace/api/messages.ts";
import { type CallOptions, WorkspaceError } from "../../workspace/api/operation.ts";
import type { WorkspaceEvent } from "../../workspace/api/workspace.ts";

const OFFLINE = {
  code: "offline",
  message: "kata is no longer running.",
  hint: "Start it again in the same folder: kata open",
};

interface PendingCall extends CallOptions<unknown> {
  readonly resolve: (value: unknown) => void;
  readonly reject: (error: Error) => void;
}

interface Listeners {
  readonly onWelcome: (welcome: Welcome) => void;
  readonly onEvent: (event: WorkspaceEvent) => void;
  readonly onClose: () => void;
}

/** One WebSocket to `kata open`, with the calls that await an answer. */
export class Connection {
  readonly #socket: WebSocket;
  readonly #pending = new Map<number, PendingCall>();
  #nextId = 0;

  constructor(key: string, { onWelcome, onEvent, onClose }: Listeners) {
    this.#socket = new WebSocket(`ws://${location.host}/workspace?key=${encodeURIComponent(key)}`);
    this.#socket.addEventListener("message", ({ data }) => {
      const message = JSON.parse(data as string) as ServerMessage;
      if (message.kind === "welcome") return onWelcome(message);
      if (message.kind === "event") return onEvent(message.event);
      const call = this.#pending.get(message.id);
      if (message.kind === "update") return call?.onUpdate?.(message.value);
      this.#pending.delete(message.id);
      if (message.kind === "refusal") call?.reject(new WorkspaceError(message.refusal));
      else call?.resolve(message.value);
    });
    this.#socket.addEventListener("close", () => {
      for (const { reject } of this.#pending.values()) reject(new WorkspaceError(OFFLINE));
      onClose();
    });
  }

  async call(
    operation: string,
    input: unknown,
    options: CallOptions<unknown> = {},
  ): Promise<unknown> {
    options.signal?.throwIfAborted();
    if (this.#socket.readyState !== WebSocket.OPEN) throw new WorkspaceError(OFFLINE);
    const id = this.#nextId++;
    this.#send({ kind: "call", id, operation, input });
    options.signal?.addEventListener("abort", () => this.#send({ kind: "cancel", id }));
    return await new Promise((resolve, reject) =>
      this.#pending.set(id, { ...options, resolve, reject }),
    );
  }

  close(): void {
    this.#socket.close();
  }

  #send(message: AppMessage): void {
    if (this.#socket.readyState === WebSocket.OPEN) this.#socket.send(JSON.stringify(message));
  }
}
