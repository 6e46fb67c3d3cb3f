/** Text that is one edit away from an address. Rule 3 says of each whether it is still an address. */
import { neighbors } from "kata/harness";

const OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
const DOTTED_END = new RegExp(`(?<=:)${OCTET}\\.${OCTET}\\.${OCTET}\\.${OCTET}$`);
const EIGHT_GROUPS = /^[\da-f]{1,4}(:[\da-f]{1,4}){7}$/i;

const hex = (high: string, low: string): string => (256 * Number(high) + Number(low)).toString(16);

/** The address as eight groups, found by trying each length of `::`. Undefined if there is none. */
function inFull(text: string): string | undefined {
  if (!/[:.]/.test(text)) return undefined;
  const ipv6 = (text.includes(":") ? text : `::ffff:${text}`).replace(
    DOTTED_END,
    (_, a: string, b: string, c: string, d: string) => `${hex(a, b)}:${hex(c, d)}`,
  );
  const [before, after] = [ipv6.startsWith("::") ? "" : ":", ipv6.endsWith("::") ? "" : ":"];
  return Array.from({ length: 8 }, (_, more) =>
    ipv6.replace("::", `${before}0${":0".repeat(more)}${after}`),
  ).find((full) => EIGHT_GROUPS.test(full));
}

const NEAR = ["10.0.25.255", "2001:dB8::f", "::ffff:1.2.3.4", "1:2:3:4:5:6:7:8"]
  .flatMap(neighbors)
  .map((text) => ({ text, full: inFull(text) }));

export const NEAR_MALFORMED = NEAR.filter(({ full }) => full === undefined).map(({ text }) => text);

export const NEAR_SPELLINGS = NEAR.flatMap(({ text, full }) =>
  full === undefined ? [] : [{ one: text, other: full }],
);
