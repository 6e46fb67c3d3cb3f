/*
 * The page of the frame in which an attempt runs. The frame is sandboxed, so its origin is opaque and
 * it has no storage. Its worker inherits the policy below, which allows no request at all.
 */

/** Starts the worker, and answers on the second port for as long as the frame's process lives. */
export const FRAME_SCRIPT = `onmessage = ({ data, source, ports: [forWorker, own] }) => {
  if (source !== parent) return;
  const worker = new Worker(URL.createObjectURL(data));
  worker.onerror = ({ message }) => own.postMessage(message || "it did not start");
  worker.postMessage(null, [forWorker]);
  own.onmessage = () => own.postMessage(null);
};`;

/** The site's own policy applies as well, and allows no inline script but this one. */
const POLICY = "default-src 'none'; script-src blob: 'unsafe-inline'; worker-src blob:";

export const FRAME_PAGE = `<!doctype html><meta http-equiv="Content-Security-Policy" content="${POLICY}"><script>${FRAME_SCRIPT}</script>`;
