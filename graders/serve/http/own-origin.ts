import type { IncomingMessage } from "node:http";

const LOCAL_HOST = /^(127\.0\.0\.1|localhost)(:\d+)?$/;

/**
 * Whether a request is from this server's own page, or from a program such as curl. A foreign page
 * sends its origin, and one that has pointed its own name at 127.0.0.1 sends that name as the host.
 */
export function isFromOwnOrigin({ headers: { host = "", origin } }: IncomingMessage): boolean {
  return LOCAL_HOST.test(host) && (origin === undefined || origin === `http://${host}`);
}
