export interface IpRange {
  readonly first: string;
  readonly last: string;
  readonly country: string;
  readonly isVpn: boolean;
}

export interface License {
  readonly titleId: string;
  readonly countries: readonly string[];
  readonly fromMs: number;
  readonly untilMs: number;
}

export interface GeoOptions {
  /** Integer ms. Never steps back. */
  readonly clock: { now(): number };
  /** Single addresses. */
  readonly trustedProxies: readonly string[];
  /** In any order. They do not overlap, but may leave gaps. */
  readonly ranges: readonly IpRange[];
  /** A title may have several. */
  readonly licenses: readonly License[];
}

export type Decision = "allowed" | "unknown-location" | "vpn" | "not-licensed";

export class GeoBlocker {
  constructor(options: GeoOptions) {
    throw new Error("unimplemented: GeoBlocker.constructor");
  }

  /** `peerIp` is the other end of the connection. `forwardedFor` is "" if the header is absent. */
  decide(titleId: string, peerIp: string, forwardedFor: string): Decision {
    throw new Error("unimplemented: GeoBlocker.decide");
  }

  /** `viewerIp` is never a proxy. `ttlMs` is an integer from 1 to 10^10. Gives `undefined` to refuse. */
  issuePass(titleId: string, viewerIp: string, ttlMs: number, sign: Sign): string | undefined {
    throw new Error("unimplemented: GeoBlocker.issuePass");
  }
}

/** Signs with a secret that the API and the edge share. The same text gives the same hex digits. */
export type Sign = (text: string) => string;

export interface EdgeRequest {
  /** May contain any characters. */
  readonly titleId: string;
  readonly viewerIp: string;
  readonly nowMs: number;
}

export function edgeAccepts(pass: string, request: EdgeRequest, sign: Sign): boolean {
  throw new Error("unimplemented: edgeAccepts");
}
