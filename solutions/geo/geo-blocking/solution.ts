import type {
  Decision,
  EdgeRequest,
  GeoOptions,
  IpRange,
  License,
  Sign,
} from "../../../katas/geo/geo-blocking/stub.ts";

interface Row extends IpRange {
  readonly start: number;
  readonly end: number;
}

/*
 * Idea: go from address to country to license, and refuse if any lookup finds nothing. A signed pass
 * carries the answer to the edge, for no longer than it stays true.
 *
 * Cost: O(log n) for n ranges, plus the header and the title's licenses.
 * Invariant: the rows are sorted and do not overlap.
 */
export class GeoBlocker {
  readonly #clock: GeoOptions["clock"];
  readonly #trusted: Set<string>;
  readonly #rows: Row[];
  readonly #byTitle = new Map<string, License[]>();

  constructor({ clock, trustedProxies, ranges, licenses }: GeoOptions) {
    this.#clock = clock;
    this.#trusted = new Set(trustedProxies);
    this.#rows = ranges
      .map((range) => ({ ...range, start: parseIp(range.first)!, end: parseIp(range.last)! }))
      .sort((a, b) => a.start - b.start);
    for (const license of licenses) {
      const ofTitle = this.#byTitle.get(license.titleId) ?? [];
      ofTitle.push({ ...license, countries: [...license.countries] });
      this.#byTitle.set(license.titleId, ofTitle);
    }
  }

  decide(titleId: string, peerIp: string, forwardedFor: string): Decision {
    const hops = [...forwardedFor.split(",").map((entry) => entry.trim()), peerIp];
    const viewer = hops.findLast((hop) => !this.#trusted.has(hop));
    const range = this.#locate(viewer ?? "");
    if (range === undefined) return "unknown-location";
    if (range.isVpn) return "vpn";
    const nowMs = this.#clock.now();
    const licenses = this.#byTitle.get(titleId) ?? [];
    const running = licenses.filter(({ fromMs, untilMs }) => fromMs <= nowMs && nowMs < untilMs);
    const isLicensed = running.some(({ countries }) => countries.includes(range.country));
    return isLicensed ? "allowed" : "not-licensed";
  }

  issuePass(titleId: string, viewerIp: string, ttlMs: number, sign: Sign): string | undefined {
    const place = this.#locate(viewerIp);
    if (place === undefined || place.isVpn) return undefined;
    const issuedMs = this.#clock.now();
    const endMs = this.#rightsEndMs(titleId, place.country, issuedMs);
    if (endMs === issuedMs) return undefined;
    return passFor(titleId, viewerIp, Math.min(issuedMs + ttlMs, endMs), sign);
  }

  /** The first moment from `startMs` on that no license covers. */
  #rightsEndMs(titleId: string, country: string, startMs: number): number {
    const local = (this.#byTitle.get(titleId) ?? []).filter((it) => it.countries.includes(country));
    let endMs = startMs;
    for (const { fromMs, untilMs } of local.toSorted((a, b) => a.fromMs - b.fromMs)) {
      if (fromMs <= endMs) endMs = Math.max(endMs, untilMs);
    }
    return endMs;
  }

  #locate(ip: string): Row | undefined {
    const address = parseIp(ip);
    if (address === undefined) return undefined;
    let low = 0;
    let high = this.#rows.length;
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      const row = this.#rows[middle]!;
      if (address < row.start) high = middle;
      else if (address > row.end) low = middle + 1;
      else return row;
    }
    return undefined;
  }
}

export function edgeAccepts(pass: string, request: EdgeRequest, sign: Sign): boolean {
  const { titleId, viewerIp, nowMs } = request;
  const expiresMs = Number(pass.split(".")[0]);
  return nowMs < expiresMs && pass === passFor(titleId, viewerIp, expiresMs, sign);
}

/** The request repeats the title and the address, so only the expiry has to travel. */
function passFor(titleId: string, viewerIp: string, expiresMs: number, sign: Sign): string {
  return `${expiresMs}.${sign(JSON.stringify([titleId, viewerIp, expiresMs]))}`;
}

function parseIp(text: string): number | undefined {
  const parts = text.split(".");
  const isByte = (part: string): boolean => /^(0|[1-9]\d*)$/.test(part) && Number(part) <= 255;
  if (parts.length !== 4 || !parts.every(isByte)) return undefined;
  return parts.reduce((address, part) => address * 256 + Number(part), 0);
}
