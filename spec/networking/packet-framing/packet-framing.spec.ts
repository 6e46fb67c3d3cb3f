/** Judges `packet-framing` by the rules in katas/networking/packet-framing/README.md. */
import fc from "fast-check";
import { defineSpec, equal } from "kata/harness";
import type * as Stub from "../../../katas/networking/packet-framing/stub.ts";
import { frameOf, hex, type Overrides } from "./model.ts";

const linkOf = (from: number): Stub.Link => ({
  srcMac: [2, 0, 0, 0, 0, from],
  dstMac: [2, 0, 0, 0, 0, from + 1],
});
const sample = (changes: Partial<Stub.Datagram> = {}): Stub.Datagram =>
  structuredClone({
    srcIp: [192, 0, 2, 1],
    dstIp: [198, 51, 100, 7],
    srcPort: 5_000,
    dstPort: 53,
    ttl: 64,
    payload: [104, 105],
    ...changes,
  });
const bytes = (minLength: number, maxLength = minLength) =>
  fc.array(fc.nat(255), { minLength, maxLength, size: "max" });
const datagramsWith = (payload: fc.Arbitrary<number[]>) =>
  fc.record({
    srcIp: bytes(4),
    dstIp: bytes(4),
    srcPort: fc.nat(65_535),
    dstPort: fc.nat(65_535),
    ttl: fc.nat(255),
    payload,
  });
const datagrams = datagramsWith(bytes(0, 24));
const once = [0, 1_472].map((length) =>
  datagramsWith(fc.constant(Array.from({ length }, (_, i) => i % 251))),
);

/** IP checksums at and beside 0, before or after a hop. RFC 1624 corrects a shortcut that fails there. */
const wrapping = [0x50, 0x51].flatMap((high) =>
  [0x93, 0x94, 0x95].map((low) => fc.constant(sample({ srcIp: [192, 0, high, low] }))),
);

/** Fills the padding with sevens, and adds four more, where a network card may leave its CRC. */
const padded = (datagram: Stub.Datagram): number[] =>
  [...frameOf(datagram, linkOf(1)), 0, 0, 0, 0].fill(7, 42 + datagram.payload.length);

/** Both checksums as Scapy 2.7.0 writes them. The second UDP sum gives 0, and the third carries twice. */
const KNOWN = [
  { payload: [104, 105], ip: "4e93", udp: "9777" },
  { payload: [255, 224], ip: "4e93", udp: "ffff" },
  { payload: [255, 225], ip: "4e93", udp: "fffe" },
];
const ALTERED: (Overrides & { cutTo?: number; refusedBy?: Stub.Layer })[] = [
  { udpChecksum: 0 },
  { id: 7, firstWord: 0x45b8 },
  { cutTo: 0, refusedBy: "link" },
  { cutTo: 59, refusedBy: "link" },
  { etherType: 0x806, ipChecksum: 1, refusedBy: "link" },
  { firstWord: 0x4600, refusedBy: "network" },
  { ipChecksum: 0, udpChecksum: 1, refusedBy: "network" },
  { ipLength: 19, refusedBy: "network" },
  { ipLength: 47, refusedBy: "network" },
  { protocol: 6, udpChecksum: 0, refusedBy: "transport" },
  { udpChecksum: 1, refusedBy: "transport" },
  { ipLength: 20, refusedBy: "transport" },
  { ipLength: 27, udpLength: 7, udpChecksum: 0, refusedBy: "transport" },
  { udpLength: 9, udpChecksum: 0, refusedBy: "transport" },
  { udpLength: 11, udpChecksum: 0, refusedBy: "transport" },
  { flags: 0 },
  { udpChecksum: 0xffff, refusedBy: "transport" },
  { ipChecksum: 0xffff, refusedBy: "network" },
  { etherType: 0x8100, refusedBy: "link" },
  { firstWord: 0x6500, refusedBy: "network" },
  { ipLength: 0, refusedBy: "network" },
  { ipLength: 286, refusedBy: "network" },
  { udpLength: 266, udpChecksum: 0, refusedBy: "transport" },
];
const PARTS = {
  "Ethernet header": [0, 14],
  "IP header": [14, 34],
  "UDP header": [34, 42],
  "payload and padding": [42],
};

function sameFrame(actual: Stub.Bytes | null, expected: Stub.Bytes | null, source: string): void {
  if (!actual || !expected) return equal(actual, expected, `the result of ${source}`);
  for (const [part, [from, to]] of Object.entries(PARTS)) {
    equal(
      hex(actual.slice(from, to)),
      hex(expected.slice(from, to)),
      `the ${part} from ${source}, in hex`,
    );
  }
}

defineSpec<typeof Stub>("packet-framing", ({ encapsulate, decapsulate, forward }, check) => {
  check.property(
    "matches-model",
    {
      claim: "every byte of a frame is in its place",
      rule: [1, 2, 3, 4],
      points: 20,
      once: [...once, ...wrapping],
    },
    datagrams,
    (datagram: Stub.Datagram) =>
      sameFrame(
        encapsulate(sample(datagram), linkOf(1)),
        frameOf(datagram, linkOf(1)),
        "encapsulate",
      ),
  );

  check.vector(
    "known-checksums",
    { claim: "checksums are right where the sum wraps around", rule: [3, 4], points: 10 },
    KNOWN,
    ({ payload, ip, udp }) => {
      const frame = encapsulate(sample({ payload }), linkOf(1));
      equal(
        { ip: hex(frame.slice(24, 26)), udp: hex(frame.slice(40, 42)) },
        { ip, udp },
        "the checksums",
      );
      equal(decapsulate(frame), sample({ payload }), "the frame, decapsulated");
    },
  );

  check.property(
    "unwraps",
    {
      claim: "a frame gives back its datagram, whatever is in the padding",
      rule: 5,
      points: 20,
      once: [...once, ...wrapping],
    },
    datagrams,
    (datagram: Stub.Datagram) =>
      equal(
        decapsulate(padded(datagram)),
        sample(datagram),
        "the datagram, from a frame padded with sevens",
      ),
  );

  check.property(
    "one-hop",
    {
      claim: "a router readdresses the frame and counts down the TTL",
      rule: 6,
      points: 20,
      once: [...once, ...[0, 1, 2].map((ttl) => fc.constant(sample({ ttl }))), ...wrapping],
    },
    datagrams,
    (datagram: Stub.Datagram) => {
      const expected =
        datagram.ttl > 1 ? frameOf({ ...datagram, ttl: datagram.ttl - 1 }, linkOf(3)) : null;
      sameFrame(forward(frameOf(datagram, linkOf(1)), linkOf(3)), expected, "forward");
      sameFrame(
        forward(padded(datagram), linkOf(3)),
        expected,
        "forward of a frame padded with sevens",
      );
    },
  );

  check.vector(
    "layers-check",
    {
      claim: "each layer checks its own fields, and a router stops at IP",
      rule: [5, 6],
      points: 25,
      cases: {
        "an IP checksum of 0 arrives as 0xffff, with which the header still gives 0": () => {
          const datagram = sample({ srcIp: [192, 0, 0x50, 0x94] });
          const frame = frameOf(datagram, linkOf(1), { ipChecksum: 0xffff });
          equal(decapsulate(frame), datagram, "the result of decapsulate");
        },
      },
    },
    ALTERED,
    ({ cutTo, refusedBy, ...overrides }) => {
      const frameAt = (ttl: number, hop: number): number[] =>
        frameOf(sample({ ttl }), linkOf(hop), overrides)
          .fill(0, Math.max(34, 14 + (overrides.ipLength ?? 30)))
          .slice(0, cutTo);
      equal(decapsulate(frameAt(64, 1)), refusedBy ?? sample(), "the result of decapsulate");
      sameFrame(
        forward(frameAt(64, 1), linkOf(3)),
        refusedBy === "link" || refusedBy === "network" ? null : frameAt(63, 3),
        "forward",
      );
    },
  );

  check.property(
    "no-aliasing",
    {
      claim: "a call changes neither its arguments nor earlier results",
      rule: 8,
      points: 5,
      runs: 20,
      polish: true,
    },
    datagrams,
    (datagram) => {
      const [given, link] = [sample(datagram), linkOf(1)];
      const frame = encapsulate(given, link);
      const before = [...frame];
      decapsulate(frame);
      forward(frame, link);
      encapsulate(sample(), link);
      equal([given, link], [sample(datagram), linkOf(1)], "the arguments afterward");
      equal(
        frame,
        before,
        "the first frame, after a decapsulate, a forward and another encapsulate",
      );
    },
  );
});
