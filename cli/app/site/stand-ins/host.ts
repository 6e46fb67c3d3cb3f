import { format } from "node-inspect-extracted";
import { busyClock } from "../core-share.ts";
import type { SandboxMessage } from "../sandbox-job.ts";

/* Everything that the harness takes from a Web Worker. Node's version is graders/harness/host.ts. */

/** How many callbacks of `afterMicrotasks` one message serves. A system kata needs millions. */
const CALLBACKS_PER_MESSAGE = 64;
const CONSOLE_METHODS = ["debug", "error", "info", "log", "table", "trace", "warn"] as const;

let send: (message: SandboxMessage) => void = () => {};
let firstLine = "";

export const nextTurn: (callback: () => void) => void = callbackQueue(1);

export const afterMicrotasks: (callback: () => void) => void = callbackQueue(CALLBACKS_PER_MESSAGE);

export const PROCESS: { hrtime?: unknown } = {};

/** An estimate, since a browser has no CPU clock. */
export const usedMs: () => number = busyClock();

export function onUnhandledRejection(listener: (reason: unknown) => void): () => void {
  const onEvent = (event: PromiseRejectionEvent): void => {
    event.preventDefault();
    listener(event.reason);
  };
  addEventListener("unhandledrejection", onEvent);
  return () => removeEventListener("unhandledrejection", onEvent);
}

export function onUncaughtError(listener: (error: unknown) => void): void {
  addEventListener("error", (event) => {
    event.preventDefault();
    listener(event.error);
  });
}

export function planWithoutGrader(): undefined {
  return undefined;
}

/** Resolves once the grader's first line has arrived. The attempt can reach `postMessage`, but not this port. */
export function connectChannel(port: MessagePort): Promise<void> {
  send = port.postMessage.bind(port);
  return new Promise((resolve) => {
    port.addEventListener("message", ({ data }: MessageEvent<string>) => {
      firstLine = data;
      resolve();
    });
    port.start();
  });
}

export function readChannel(): string {
  return firstLine;
}

export function writeChannel(line: string): void {
  send(line);
}

export function replaceConsole(shouldSend: (text: string) => boolean): void {
  const print = (...values: unknown[]): void => {
    const printed = `${format(...values)}\n`;
    if (shouldSend(printed)) send({ printed });
  };
  Object.assign(console, Object.fromEntries(CONSOLE_METHODS.map((name) => [name, print])), {
    assert: (holds: unknown, ...values: unknown[]) => holds || print("Assertion failed", ...values),
  });
}

/**
 * Runs each callback once no microtask is left. A browser empties the microtask queue after every
 * listener of an event, so one message serves as many callbacks as its port has listeners.
 */
function callbackQueue(listeners: number): (callback: () => void) => void {
  const { port1, port2 } = new MessageChannel();
  const post = port2.postMessage.bind(port2, 0, {});
  const queue: (() => void)[] = [];
  let isPosted = false;
  const postIfNeeded = (): void => {
    isPosted = queue.length > 0;
    if (isPosted) post();
  };
  for (let i = 0; i < listeners; i += 1) port1.addEventListener("message", () => queue.shift()?.());
  port1.addEventListener("message", postIfNeeded);
  port1.start();
  return (callback) => {
    queue.push(callback);
    if (!isPosted) postIfNeeded();
  };
}
