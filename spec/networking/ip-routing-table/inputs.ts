/** Scripts of calls for `ip-routing-table`. The prefixes of a script nest, or nearly do. */
import {
  arg,
  call,
  type CallTable,
  type Choices,
  FRAGILE_TEXT,
  scripts,
  type Step,
} from "kata/harness";

const words = (text: string): string[] => text.trim().split(/\s+/);

function calls(prefix: Choices, address: Choices): { writes: CallTable; reads: CallTable } {
  return {
    writes: {
      add: [6, prefix, arg.value(["A", "B", "C", FRAGILE_TEXT], [""])],
      remove: [3, prefix],
    },
    reads: { lookup: [2, address], trace: [3, address], size: 1 },
  };
}

const NESTED = words("10.1.0.0/16 10.0.0.0/8 10.1.2.0/24");
const PREFIXES = words(`0.0.0.0/0 0.0.0.0/1 128.0.0.0/1 10.0.0.0/9 10.0.0.0/16 10.1.2.0/23
  10.1.3.0/24 10.1.2.2/31 10.1.2.3/32 0.0.0.0/32 255.255.255.255/32`);
const ADDRESSES = words("10.1.2.3 10.1.2.2 10.1.3.3 10.0.0.0 10.128.0.0 0.0.0.0 255.255.255.255");

export const mixed = scripts<object>({
  ...calls({ ...arg.each(NESTED), edges: PREFIXES }, ADDRESSES),
  // The sweep cannot make up prefixes, so `everyLength` fills the large tables.
  maxSize: 10,
  // An answer that was remembered must not outlive a change.
  stories: ["lookup", "trace"].map((read) => ({
    setup: {},
    steps: [
      ...NESTED.map((it) => call("add", it, it)),
      ...NESTED.toReversed().map((it) => call("remove", it)),
    ].flatMap((change) => [change, call(read, "10.1.2.3")]),
  })),
});

export const ipv4 = mixed.with(calls([...NESTED, ...PREFIXES], ADDRESSES));

export const ipv6 = mixed.with(
  calls(
    words(`2001:db8::/32 ::/0 8000::/1 2001:db8::/64 2001:db8:0:0:8000::/65 2001:db8::/127
      2001:db8::1/128 2001:db8::2/128`),
    words("2001:db8::1 2001:db8::2 2001:db8:: 2001:db8:0:0:8000::1 2001:db9::1 :: fe80::1"),
  ),
);

/** The same bits as IPv4, and at the start and the end of an IPv6 address. */
export const families = mixed.with(
  calls(
    words(
      "10.0.0.0/8 a00::/8 0.0.0.0/0 ::/0 10.1.2.3/32 a01:203::/32 ::10.0.0.0/104 ::ffff:0:0/96",
    ),
    words("10.1.2.3 a01:203:: ::10.1.2.3 ::ffff:10.1.2.3"),
  ),
);

/** Adds an address whose groups from `from` to `to` are zero, and asks for it in other spellings. */
function respelled(from: number, to: number): Step[] {
  const groups = words("a b0 c00 d000 e 6f 102 304").fill("0", from, to);
  const short = `${groups.slice(0, from).join(":")}::${groups.slice(to).join(":")}`;
  const padded = groups.map((group) => group.padStart(4, "0").toUpperCase()).join(":");
  const texts = [
    short,
    padded,
    ...[short, groups.join(":")].map((it) => it.replace("102:304", "1.2.3.4")),
  ];
  const asked = texts.flatMap((text) => [call("lookup", text), call("add", `${text}/128`, text)]);
  return [call("add", `${groups.join(":")}/128`, "A"), ...asked];
}

/** A dotted ending stands for two groups, even if they are zero or begin with zeros. */
const ZEROS_IN_DOTS = ["::ffff:", "64:ff9b::", "1:2:3:4:5:6:"].flatMap((start) =>
  [
    ["0:1", "0.0.0.1"],
    ["100:0", "1.0.0.0"],
    ["0:0", "0.0.0.0"],
    ["1:2", "0.1.0.2"],
  ].map((endings) => endings.map((it) => start + it)),
);

export const spellings = mixed.with({
  ...calls(
    words("10.0.0.0/8 10.1.2.3/8 10.255.0.0/9 1.2.3.4/0 0.0.0.0/0 fe80::/10 FEBF::1/10 ::1/0 ::/0"),
    words("10.9.9.9 10.128.0.0 fe80::1 0:0:0:0:0:0:0:0"),
  ),
  stories: [
    ...Array.from({ length: 64 }, (_, i) => [i >> 3, (i % 8) + 1] as const)
      .filter(([from, to]) => from < to)
      .map(([from, to]) => respelled(from, to)),
    ...ZEROS_IN_DOTS.map(([hex, dotted]) => [
      call("add", `${hex}/128`, "A"),
      call("lookup", dotted),
      call("remove", `${dotted}/128`),
    ]),
  ].map((steps) => ({ setup: {}, steps })),
});

/** A prefix of every length, hundreds beside them, and each address that is one bit off. */
export function everyLength(address: string): { setup: object; steps: Step[] } {
  const [separator, radix, width] = address.includes(":") ? [":", 16, 16] : [".", 10, 8];
  const numbers = address.split(separator).map((it) => parseInt(it, radix));
  const misses = Array.from({ length: numbers.length * width }, (_, bit) =>
    numbers
      .map((n, i) => (i === Math.floor(bit / width) ? n ^ (1 << (bit % width)) : n).toString(radix))
      .join(separator),
  );
  const hosts = Array.from({ length: 300 }, (_, i) => `10.${i >> 8}.${i % 256}.0`);
  const steps = [
    ...[...misses.keys(), misses.length].map((n) => call("add", `${address}/${n}`, `${n}`)),
    ...hosts.map((host) => call("add", `${host}/24`, host)),
    ...[address, ...hosts.filter((_, i) => i % 23 === 0)].map((it) => call("trace", it)),
    ...misses.map((miss) => call("lookup", miss)),
  ];
  return { setup: {}, steps };
}

export const BAD_ADDRESSES = [
  ...words(`1.2.3 1.2.3.4.5 1.2.3. 1..3.4 256.0.0.0 1.2.3.256 01.2.3.4 1.2.3.00 1.2.3.-4 1.2.3.+4
    1.2.3.4x 1.2.3.1e1 0x1.2.3.4 1,2,3,4 16909060`),
  ...words(`: ::: 1::2::3 1:::2 :1::2 1::2: 1:2:3:4:5:6:7 1:2:3:4:5:6:7:8:9 1:2:3:4:5:6:7:
    :2:3:4:5:6:7:8 1:2:3:4::5:6:7:8 1:2:3:4:5:6:7:8:: 1:2:3:4:5::6:7:8:9 12345:: ::00001 ::g ::1g
    ::-1 ::0x1 fe80::1%eth0 [::1] 1.2.3.4:: ::1.2.3.4:5 ::1.2.3 ::01.2.3.4 ::1.2.3.256
    1:2:3:4:5:6:7:1.2.3.4 1:2:3:4:5:1.2.3.4 1:2:3:4:5:6::1.2.3.4`),
  ...["1.2.3.4", "::1"].flatMap((it) => [` ${it}`, `${it} `, `${it}\n`]),
  "",
];
export const BAD_LENGTHS = ["", "/ 8", "/8 ", ...words("/ /-1 /+8 /08 /00 /8.5 /8x /1e1 /8/8")];
