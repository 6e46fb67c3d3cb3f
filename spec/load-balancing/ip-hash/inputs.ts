/** Inputs for `ip-hash`: addresses, their spellings, malformed text and pools of backends. */
import fc from "fast-check";
import { backendLists } from "../pools/backend-ids.ts";

/** Eight groups of 16 bits; IPv4 is mapped into IPv6. */
export type Address = readonly number[];

const mapped = (high: number, low: number): Address => [0, 0, 0, 0, 0, 0xffff, high, low];
const isMapped = (address: Address): boolean => address.slice(0, 6).join() === "0,0,0,0,0,65535";
const group = fc.oneof(
  { arbitrary: fc.constant(0), weight: 3 },
  fc.constantFrom(1, 0xa, 0xff, 0x100, 0xffff),
  fc.integer({ min: 0, max: 0xffff }),
);
const ipv4 = fc.tuple(group, group).map(([high, low]) => mapped(high, low));
const ipv6 = fc.array(group, { minLength: 8, maxLength: 8 }).filter((it) => !isMapped(it));
const addresses: fc.Arbitrary<Address> = fc.oneof(ipv4, ipv6);

/** How an address is written. */
const styles = fc.record({
  asIpv4: fc.boolean(),
  dottedEnd: fc.boolean(),
  upperCase: fc.boolean(),
  /** Minimum digits per group. */
  digits: fc.array(fc.integer({ min: 1, max: 4 }), { minLength: 8, maxLength: 8 }),
  /** Where `::` starts, if that group is zero. */
  gapAt: fc.integer({ min: 0, max: 8 }),
  gapLength: fc.integer({ min: 1, max: 8 }),
});
type Style = typeof styles extends fc.Arbitrary<infer T> ? T : never;
const PLAIN: Style = {
  asIpv4: true,
  dottedEnd: false,
  upperCase: false,
  digits: [],
  gapAt: 8,
  gapLength: 8,
};

/** Spellings that logs and sockets produce: only `::ffff:` has a dotted tail, and it always has one. */
export const usualSpellings: fc.Arbitrary<{ one: string; other: string }> = fc.oneof(
  ipv4.map((address) => spell(address, PLAIN)).map((one) => ({ one, other: `::ffff:${one}` })),
  fc.tuple(ipv6, styles).map(([address, style]) => ({
    one: spell(address, PLAIN),
    other: spell(address, { ...style, dottedEnd: false }),
  })),
);

/** Any two spellings of one address. */
export const spellings: fc.Arbitrary<{ one: string; other: string }> = fc
  .tuple(addresses, styles, styles)
  .map(([address, one, other]) => ({ one: spell(address, one), other: spell(address, other) }));

function spell(address: Address, style: Style): string {
  const [high, low] = [address[6]!, address[7]!];
  const dotted = [high >> 8, high & 255, low >> 8, low & 255].join(".");
  if (isMapped(address) && style.asIpv4) return dotted;
  const parts = address.map((each, i) => {
    const digits = each.toString(16).padStart(style.digits[i] ?? 1, "0");
    return style.upperCase ? digits.toUpperCase() : digits;
  });
  const count = style.dottedEnd ? 6 : 8;
  if (style.dottedEnd) parts.splice(6, 2, dotted);
  let end = style.gapAt;
  while (end < count && address[end] === 0 && end < style.gapAt + style.gapLength) end += 1;
  if (end <= style.gapAt) return parts.join(":");
  return `${parts.slice(0, style.gapAt).join(":")}::${parts.slice(end).join(":")}`;
}

const range = (count: number): number[] => Array.from({ length: count }, (_, i) => i);
/** 20,000 distinct addresses in realistic patterns: runs, strides, shared prefixes and suffixes. */
export const CORPUS: readonly string[] = [
  ...range(40).flatMap((net) => range(200).map((host) => `203.0.${net}.${host + 1}`)),
  ...range(6_000).map((i) => {
    const octet = (shift: number): number => (8 * ((i * 7 + 3) >> shift)) & 248;
    return `${8 + 8 * (i % 11)}.${octet(10)}.${octet(5)}.${octet(0)}`;
  }),
  ...range(3_000).map((i) => `2001:db8:0:1::${(i + 1).toString(16)}`),
  ...range(1_500).map((i) => `2001:db8:${(i + 1).toString(16)}::ffff:a00:1`),
  ...range(1_500).map((i) => `::${(i + 1).toString(16)}:a00:1`),
];

const EXTREMES = ["0.0.0.0", "255.255.255.255", "::", "ffff:ffff:ffff:ffff:ffff:ffff:ffff:ffff"];

export const clients: fc.Arbitrary<string[]> = fc.array(
  fc.nat(CORPUS.length - 1).map((i) => EXTREMES[i % 50] ?? CORPUS[i]!),
  { minLength: 1, maxLength: 30, size: "max" },
);

/** What is not an address (rule 3). */
export const MALFORMED: readonly string[] = [
  ..."| |1|localhost|1.2.3|1.2.3.4.5|1.2.3.|.1.2.3|1..2.3|01.2.3.4|1.2.3.04|1.2.3.00".split("|"),
  ..."256.0.0.0|1.2.3.256|1.2.3.999|1.2.3.-4|1.2.3.+4|1.2.3.4 | 1.2.3.4|1.2.3.4\n".split("|"),
  ..."1.2.3.0x4|1.2.3.1e1|1.2.3.a|1.2.3.\uff14|1.2.3.4/32|1.2.3.4:80|1,2,3,4|1.2.3.4.".split("|"),
  ..."1:2:3:4:5:6:7|1:2:3:4:5:6:7:8:9|1:2:3:4:5:6:7:|:2:3:4:5:6:7:8|:1::2|1::2:".split("|"),
  ...":|:::|1:::2|1::2::3|::1::|1:2:3:4:5:6:7:8::|::1:2:3:4:5:6:7:8|1:2:3:4::5:6:7:8".split("|"),
  ..."12345::|1:2:3:4:5:6:12345|1:2:3:4:5:6:7:00008|g::|::0x1|::-1|::+1|:: 1|::1 ".split("|"),
  ..."fe80::1%eth0|::1%1|[::1]|::1/128|::1.2.3|::1.2.3.4.5|::256.0.0.1|::01.2.3.4".split("|"),
  ..."::1.2.3.4:5|1.2.3.4::|::1.2.3.4::|1:2:3:4:5:6:7:1.2.3.4|1:2:3:4:5:1.2.3.4|::.1.2.3".split(
    "|",
  ),
  // A dotted tail counts as two groups, which leaves none for `::`.
  ..."1:2:3:4:5:6::1.2.3.4|::1:2:3:4:5:6:1.2.3.4".split("|"),
  // The ASCII neighbors of the digits.
  ..."1.2.3./|1.2.3.1/|1.2.3.;|::1.2.3.;|::/|::;|::@|::G|::`|::1/|::1@|::1`|::1G".split("|"),
];

/** Backends, and the outages and recoveries that precede the first pick. */
export interface Pool {
  readonly ids: readonly string[];
  readonly toggles: readonly { who: number; up: boolean }[];
}

export const pools: fc.Arbitrary<Pool> = fc.record({
  ids: backendLists(1, 6),
  toggles: fc.array(fc.record({ who: fc.nat({ max: 5 }), up: fc.boolean() }), { maxLength: 10 }),
});

export const ODD_LISTS: readonly (readonly string[])[] = [
  ["__proto__", "constructor", "a:b"],
  // Distinct IDs that `localeCompare` considers equal.
  ["e\u0301", "b", "\u00e9"],
  // These have the same hash.
  ["\ud800", "\ufffd"],
];

/** `::` at every position and length, with and without a dotted tail, next to the full spelling. */
export const EVERY_GAP: readonly { one: string; other: string }[] = range(8).flatMap((gapAt) =>
  range(8 - gapAt).flatMap((extra) => {
    const address = range(8).map((i) => (i >= gapAt && i <= gapAt + extra ? 0 : i + 1));
    return [false, true].map((dottedEnd) => ({
      one: spell(address, { ...PLAIN, gapAt, dottedEnd }),
      other: address.join(":"),
    }));
  }),
);
