/** @design A balanced tree of zero-padded addresses, and license windows by title and country. */
import type {
  Decision,
  EdgeRequest,
  GeoOptions,
  IpRange,
  Sign,
} from "../../../../katas/geo/geo-blocking/stub.ts";

interface Tree {
  range: IpRange;
  left: Tree | undefined;
  right: Tree | undefined;
}

const DOTTED = /^((25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)\.){4}$/;
const pad = (ip: string): string => ip.replaceAll(/\d+/g, (part) => part.padStart(3, "0"));

function treeOf(sorted: IpRange[]): Tree | undefined {
  const half = sorted.length >> 1;
  const range = sorted[half];
  return (
    range && { range, left: treeOf(sorted.slice(0, half)), right: treeOf(sorted.slice(half + 1)) }
  );
}

function find(tree: Tree | undefined, ip: string): IpRange | undefined {
  if (!tree || (tree.range.first <= ip && ip <= tree.range.last)) return tree?.range;
  return find(ip < tree.range.first ? tree.left : tree.right, ip);
}

export class GeoBlocker {
  readonly #proxies: string[];
  readonly #tree: Tree | undefined;
  readonly #windows = new Map<string, [fromMs: number, untilMs: number][]>();
  readonly #clock: GeoOptions["clock"];

  constructor({ clock, trustedProxies, ranges, licenses }: GeoOptions) {
    this.#clock = clock;
    this.#proxies = [...trustedProxies];
    const padded = ranges.map((range) => ({
      ...range,
      first: pad(range.first),
      last: pad(range.last),
    }));
    this.#tree = treeOf(padded.sort((a, b) => (a.first < b.first ? -1 : 1)));
    for (const { titleId, countries, fromMs, untilMs } of licenses) {
      for (const key of countries.map((country) => JSON.stringify([titleId, country]))) {
        this.#windows.set(key, [...(this.#windows.get(key) ?? []), [fromMs, untilMs]]);
      }
    }
  }

  decide(titleId: string, peerIp: string, forwardedFor: string): Decision {
    const entries = forwardedFor.split(",");
    let ip = peerIp;
    while (this.#proxies.includes(ip)) ip = entries.pop()?.trim() ?? "";
    const range = DOTTED.test(`${ip}.`) && find(this.#tree, pad(ip));
    if (!range) return "unknown-location";
    if (range.isVpn) return "vpn";
    return this.#openUntilMs(titleId, range.country, this.#clock.now()) === undefined
      ? "not-licensed"
      : "allowed";
  }

  issuePass(titleId: string, viewerIp: string, ttlMs: number, sign: Sign): string | undefined {
    if (this.decide(titleId, viewerIp, "") !== "allowed") return undefined;
    const { country } = find(this.#tree, pad(viewerIp))!;
    const follow = (atMs: number): number => {
      const nextMs = this.#openUntilMs(titleId, country, atMs);
      return nextMs === undefined ? atMs : follow(nextMs);
    };
    const nowMs = this.#clock.now();
    const claims = JSON.stringify([titleId, viewerIp, Math.min(nowMs + ttlMs, follow(nowMs))]);
    return `${sign(claims)}:${claims}`;
  }

  #openUntilMs(titleId: string, country: string, atMs: number): number | undefined {
    const windows = this.#windows.get(JSON.stringify([titleId, country]));
    return windows?.find(([fromMs, untilMs]) => fromMs <= atMs && atMs < untilMs)?.[1];
  }
}

export function edgeAccepts(pass: string, request: EdgeRequest, sign: Sign): boolean {
  const claims = pass.slice(pass.indexOf(":") + 1);
  if (pass !== `${sign(claims)}:${claims}`) return false;
  const [titleId, viewerIp, expiresMs] = JSON.parse(claims) as [string, string, number];
  return titleId === request.titleId && viewerIp === request.viewerIp && request.nowMs < expiresMs;
}
