/** Builds options from numbers, so that expected answers need no parser. */
import type { GeoOptions, IpRange, License } from "../../../katas/geo/geo-blocking/stub.ts";

export const dotted = (address: number): string =>
  [24, 16, 8, 0].map((shift) => (address >>> shift) & 255).join(".");

export function rangeOf(first: number, last: number, country = "FR"): IpRange {
  return { first: dotted(first), last: dotted(last), country, isVpn: false };
}

/** "film" is licensed in France, where the proxies are too. */
export function worldWith(changes: Partial<GeoOptions>): GeoOptions {
  return {
    clock: { now: () => 0 },
    trustedProxies: ["10.0.0.1", "10.0.0.2"],
    ranges: [
      { first: "198.51.100.0", last: "198.51.100.255", country: "JP", isVpn: false },
      { first: "0.0.0.0", last: "192.0.3.255", country: "FR", isVpn: false },
      { first: "203.0.113.0", last: "203.0.113.255", country: "FR", isVpn: true },
    ],
    licenses: [{ titleId: "film", countries: ["FR"], fromMs: 0, untilMs: Infinity }],
    ...changes,
  };
}

/** One of 250 codes, about as many as there are countries. */
const countryOf = (i: number): string =>
  String.fromCharCode(65 + (i % 25), 65 + (Math.floor(i / 25) % 10));

/** Range i has the 100 addresses from 1,000 i on, and title i is licensed there. */
export function largeWorld(size: number): GeoOptions {
  return worldWith({
    ranges: Array.from({ length: size }, (_, i) =>
      rangeOf(1_000 * i, 1_000 * i + 99, countryOf(i)),
    ),
    licenses: Array.from({ length: size }, (_, i) => ({
      titleId: `t${i}`,
      countries: [countryOf(i)],
      fromMs: 0,
      untilMs: 1,
    })),
  });
}

export function coversFilm(licenses: readonly License[], country: string, atMs: number): boolean {
  return licenses.some(
    (it) =>
      it.titleId === "film" &&
      it.countries.includes(country) &&
      it.fromMs <= atMs &&
      atMs < it.untilMs,
  );
}
