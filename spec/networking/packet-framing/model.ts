/** Writes frames as hex text, with any field overridden. A checksum is one big remainder. */
import type { Bytes, Datagram, Link } from "../../../katas/networking/packet-framing/stub.ts";

export type Overrides = Partial<
  Record<
    | "etherType"
    | "firstWord"
    | "ipLength"
    | "id"
    | "flags"
    | "protocol"
    | "ipChecksum"
    | "udpLength"
    | "udpChecksum",
    number
  >
>;

export const hex = (bytes: Bytes): string =>
  bytes.map((byte) => byte.toString(16).padStart(2, "0")).join("");
const words = (...values: number[]): string =>
  values.map((value) => value.toString(16).padStart(4, "0")).join("");
/** From 1 to 0xffff. It works because 2^16 leaves a remainder of 1. */
const complement = (text: string): number =>
  0xffff - Number(BigInt(`0x${text}${text.length % 4 === 0 ? "" : "00"}`) % 0xffffn);

export function frameOf(
  { srcIp, dstIp, srcPort, dstPort, ttl, payload }: Datagram,
  link: Link,
  overrides: Overrides = {},
): number[] {
  const {
    etherType = 0x800,
    firstWord = 0x4500,
    ipLength = 28 + payload.length,
    id = 0,
    flags = 0x4000,
    protocol = 17,
    udpLength = 8 + payload.length,
  } = overrides;
  const addresses = hex([...srcIp, ...dstIp]);
  const ip = words(firstWord, ipLength, id, flags) + hex([ttl, protocol]);
  const udp = words(srcPort, dstPort, udpLength);
  const {
    ipChecksum = complement(ip + addresses) % 0xffff,
    udpChecksum = complement(addresses + words(17, udpLength) + udp + hex(payload)),
  } = overrides;
  const packet = ip + words(ipChecksum) + addresses + udp + words(udpChecksum) + hex(payload);
  const text = hex([...link.dstMac, ...link.srcMac]) + words(etherType) + packet;
  return text
    .padEnd(120, "0")
    .match(/../g)!
    .map((byte) => Number.parseInt(byte, 16));
}
