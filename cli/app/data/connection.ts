import type { AppMessage, ServerMessage, Welcome } from "../../workspace/api/messages.ts";
import { type CallOptions, WorkspaceError } from "../../workspace/api/operation.ts";
import type { WorkspaceEvent } from "../../workspace/api/workspace.ts";
import { RemoteCalls } from "./remote-calls.ts";

const OFFLINE = {
  code: "offline",
  message: "kata is no longer running.",
  hint: "Start it again in the same folder: kata open",
};

interface Listeners {
  readonly onWelcome: (welcome: Welcome) => void;
  readonly onEvent: (event: WorkspaceEvent) => void;
  readonly onClose: () => void;
}

/** One WebSocket to `kata open`, with the calls that await an answer. */
export class Connection {
  readonly #socket: WebSocket;
  readonly #calls = new RemoteCalls((message) => this.#send(message));

  constructor(key: string, { onWelcome, onEvent, onClose }: Listeners) {
    this.#socket = new WebSocket(`ws://${location.host}/workspace?key=${encodeURIComponent(key)}`);
    this.#socket.addEventListener("message", ({ data }) => {
      const message = JSON.parse(data as string) as ServerMessage;
      if (message.kind === "welcome") return onWelcome(message);
      if (message.kind === "event") return onEvent(message.event);
      this.#calls.receive(message);
    });
    this.#socket.addEventListener("close", () => {
      this.#calls.rejectAll(OFFLINE);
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
    return await this.#calls.call(operation, input, options);
  }

  close(): void {
    this.#socket.close();
  }

  #send(message: AppMessage): void {
    if (this.#socket.readyState === WebSocket.OPEN) this.#socket.send(JSON.stringify(message));
  }
}
