import type { SandboxStart } from "../sandbox-job.ts";
import { framePage } from "../sandbox/frame-page.ts";

const frames = new Map<number, HTMLIFrameElement>();

/** Starts a worker that has no origin, and so no access to the user's work. */
export function openSandbox(id: number, start: SandboxStart, ports: readonly MessagePort[]): void {
  const frame = document.createElement("iframe");
  frame.sandbox.add("allow-scripts");
  frame.hidden = true;
  // A sandboxed frame bypasses the service worker, so a page of its own would not load offline.
  frame.srcdoc = framePage(start.python !== undefined);
  frame.addEventListener("load", () => frame.contentWindow?.postMessage(start, "*", [...ports]), {
    once: true,
  });
  frames.set(id, frame);
  document.body.append(frame);
}

/** This ends the frame's worker too, even in an endless loop. */
export function closeSandbox(id: number): void {
  frames.get(id)?.remove();
  frames.delete(id);
}
