import type { ConnectedModel, Endpoint, WithKey } from "../../workspace/api/model/connection.ts";

/** A provider's server, and the key to it. */
export type Server = Endpoint & WithKey;

export type Connection = ConnectedModel & WithKey;

export function isLoopback({ hostname }: URL): boolean {
  return /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname);
}

/** The address under which a local server has its own API, beside the compatible one. */
export function rootOf({ address }: Endpoint): string {
  return address.replace(/\/v1$/, "");
}
