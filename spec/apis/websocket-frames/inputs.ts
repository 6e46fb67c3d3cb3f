/** Published frames, generated messages, single protocol errors, and bad arguments. */
import fc from "fast-check";
import { FRAGILE_TEXT, keysOrEmpty } from "kata/harness";
import type * as Stub from "../../../katas/apis/websocket-frames/stub.ts";
import { counting, type Frame, type Message, utf8 } from "./model.ts";

/** RFC 6455, 5.7. */
const HELLO = "48 65 6c 6c 6f";
const MASK = [0x37, 0xfa, 0x21, 0x3d];
export const published: readonly (readonly [
  Omit<Frame, "payload"> & { content: string | number },
  string,
])[] = [
  [{ opcode: 1, content: "Hello" }, `81 05 ${HELLO}`],
  [{ opcode: 1, content: "Hello", key: MASK }, "81 85 37 fa 21 3d 7f 9f 4d 51 58"],
  [{ opcode: 1, fin: false, content: "Hel" }, "01 03 48 65 6c"],
  [{ opcode: 0, content: "lo" }, "80 02 6c 6f"],
  [{ opcode: 9, content: "Hello" }, `89 05 ${HELLO}`],
  [{ opcode: 10, content: "Hello", key: MASK }, "8a 85 37 fa 21 3d 7f 9f 4d 51 58"],
  [{ opcode: 2, content: 256 }, "82 7e 01 00"],
  [{ opcode: 2, content: 65_536 }, "82 7f 00 00 00 00 00 01 00 00"],
];

/** A frame that breaks rule 3 or 4. `open` says whether it must come inside a message. */
interface Fault {
  readonly open?: boolean;
  readonly late?: boolean;
  readonly frame: (pick: number) => Partial<Frame> & { readonly isMaskWrong?: boolean };
}
export const code = (value: number): readonly number[] => [value >> 8, value & 255];
const badCodes = [0, 1, 999, 1004, 1005, 1006, 1015, 1016, 2000, 2999, 5000, 65_535];
const goodCodes = [1000, 1001, 1002, 1003, 1007, 1008, 1009, 1010, 1011, 3000, 3999, 4000, 4999];
const at = <T>(list: readonly T[], pick: number): T => list[pick % list.length]!;
export const faults: Readonly<Record<string, Fault>> = {
  "a reserved bit": { frame: (pick) => ({ rsv: 1 + (pick % 7) }) },
  "a reserved opcode": {
    frame: (pick) => ({ opcode: at([3, 4, 5, 6, 7, 11, 12, 13, 14, 15], pick) }),
  },
  "masked when it must not be, or the reverse": { frame: () => ({ isMaskWrong: true }) },
  "a fragmented control frame": { frame: (pick) => ({ opcode: at([8, 9, 10], pick), fin: false }) },
  "a long control frame": {
    frame: (pick) => ({ opcode: at([8, 9, 10], pick), declared: at([126n, 127n, 65_536n], pick) }),
  },
  "nothing to continue": { open: false, frame: (pick) => ({ opcode: 0, fin: pick % 2 === 0 }) },
  "a message within a message": {
    open: true,
    frame: (pick) => ({ opcode: at([1, 2], pick), fin: pick % 3 > 0 }),
  },
  "a close frame of one byte": {
    late: true,
    frame: (pick) => ({ opcode: 8, payload: [pick % 256] }),
  },
  "an invalid close code": {
    late: true,
    frame: (pick) => ({ opcode: 8, payload: [...code(at(badCodes, pick)), ...utf8("bye")] }),
  },
};

/** Eight valid UTF-8 sequences, then invalid ones: RFC 3629, 3, 4 and 10. */
export const pieces = [
  "61",
  "c3 a9",
  "e2 82 ac",
  "f0 9f 98 80",
  "ef bf bd",
  "ed 9f bf",
  "f4 8f bf bf",
  "00",
]
  .concat(["80", "c0 80", "c1 bf", "e0 80 80", "e0 9f bf", "ed a0 80", "ed bf bf", "f0 80 80 80"])
  .concat(["f0 8f bf bf", "f4 90 80 80", "f5 80 80 80", "ff", "c3", "e2 82", "f0 9f 98"])
  .map((piece) => piece.split(" ").map((pair) => Number.parseInt(pair, 16)));
const good = fc.constantFrom(...pieces.slice(0, 8));
export const maybeText = fc
  .tuple(
    fc.array(good, { maxLength: 4 }),
    fc.option(fc.constantFrom(...pieces)),
    fc.array(good, { maxLength: 2 }),
  )
  .map(([before, bad, after]) => [...before, bad ?? [], ...after].flat());

const A22 = "A".repeat(22);
export const badKeys = [
  "",
  A22,
  `${A22}=`,
  `${A22}===`,
  `${A22}A=`,
  `${A22}AA`,
  `A${A22}==`,
  `${A22.slice(1)}==`,
  `${A22.slice(1)}-==`,
  `${A22.slice(1)}_==`,
  `${A22.slice(1)}é==`,
  ` ${A22.slice(1)}==`,
  `${A22}==\n`,
  `${A22.slice(1)}===`,
];
const short = { fin: true, opcode: 1, payload: Uint8Array.of(1, 2) };
export const badFrames: readonly object[] = [
  ...[8, 9, 10].map((opcode) => ({ ...short, opcode, payload: new Uint8Array(126) })),
  ...[8, 9, 10].map((opcode) => ({ ...short, opcode, fin: false })),
  ...[3, 7, 11, 15, 16, -1, 1.5, Number.NaN].map((opcode) => ({ ...short, opcode })),
  ...[0, 3, 5].map((length) => ({ ...short, maskKey: new Uint8Array(length) })),
];

const byte = fc.nat(255);
const keys = fc.array(fc.array(byte, { minLength: 4, maxLength: 4 }), {
  minLength: 1,
  maxLength: 3,
});
const roles = fc.constantFrom<Stub.ReaderOptions["role"]>("server", "client");
export const connections = fc.record({ role: roles, keys });
/** Used cyclically; an empty list means large chunks. */
export const chunkSizes = fc.oneof(
  { withCrossShrink: true },
  fc.constant([]),
  fc.constantFrom([1], [2], [3], [0, 7]),
  fc.array(fc.constantFrom(0, 1, 2, 3, 7, 20), { minLength: 1, maxLength: 6 }),
);
const text = fc.oneof(
  keysOrEmpty().map((key) => key.replaceAll(/[\p{Surrogate}\ufeff]/gu, "?")),
  fc.constantFrom("", "é€😀", FRAGILE_TEXT, "\u0000", "ééééééé", "😀".repeat(40), "x".repeat(126)),
);
export const controls = fc.record({
  type: fc.constantFrom("ping", "pong"),
  data: fc.oneof(
    { withCrossShrink: true },
    fc.array(byte, { maxLength: 4 }),
    fc.constantFrom(0, 125).map((size) => Array.from(counting(size))),
  ),
});
const messagesOf = (content: fc.Arbitrary<string | number>): fc.Arbitrary<Message> =>
  fc.record({
    content,
    cuts: fc.array(fc.nat(200), { maxLength: 4 }),
    controls: fc.array(fc.option(controls, { nil: undefined }), { maxLength: 4 }),
  });
export const smallMessages = messagesOf(fc.oneof(text, fc.nat(300)));
/** Long enough to be unmasked by words. */
export const mediumMessages = messagesOf(fc.integer({ min: 300, max: 1_500 }));

export const LARGEST = 140_001;
const whole = (content: string | number): Message => ({ content, cuts: [], controls: [] });

/** More frames in one chunk than a recursive parser has stack for. */
export const burst = fc.constant<Omit<Conversation, "closes"> & { readonly times: number }>({
  connection: { role: "client", keys: [MASK] },
  messages: [whole("")],
  sizes: [40_000],
  times: 12_000,
});

interface SizedFrame extends Required<Pick<Frame, "fin" | "opcode" | "key">> {
  readonly size: number;
}

export function frames(
  size: fc.Arbitrary<number>,
  opcodes: readonly number[],
): fc.Arbitrary<SizedFrame> {
  const key = fc.option(
    keys.map(([first]) => first),
    { nil: undefined },
  );
  return fc.record({ fin: fc.boolean(), opcode: fc.constantFrom(...opcodes), size, key });
}

interface Conversation {
  readonly connection: { role: Stub.ReaderOptions["role"]; keys: number[][] };
  readonly messages: readonly Message[];
  readonly closes: { code: number; reason: string } | null;
  readonly sizes: readonly number[];
}

export function conversations(messages: fc.Arbitrary<Message[]>): fc.Arbitrary<Conversation> {
  const close = fc.record({
    code: fc.constantFrom(1005, ...goodCodes),
    reason: fc.constantFrom("", "bye", "€"),
  });
  const sizes = fc.constantFrom<number[]>([], [4_000, 9_000]);
  return fc.record({ connection: connections, messages, closes: fc.option(close), sizes });
}

/** How far a declared length is beyond the first one over the limit. */
export const excesses = fc.constantFrom(
  0n,
  1n,
  126n,
  65_536n,
  2n ** 32n - 9n,
  2n ** 32n - 1n,
  2n ** 32n,
  2n ** 53n,
  2n ** 63n,
  2n ** 64n - 70_000n,
);

/** Each form of length at its edges, 400 fragments, and text past 128 KB in a single chunk. */
export const largeConversations: fc.Arbitrary<Conversation>[] = [
  conversations(fc.constant([125, 126, 127, 65_535, 65_536].map(whole))),
  conversations(
    fc.constant([{ ...whole(1_200), cuts: Array.from({ length: 399 }, (_, i) => 3 * i) }]),
  ),
  conversations(fc.tuple(messagesOf(fc.constant(`a${"😀".repeat((LARGEST - 1) / 4)}`)))).map(
    (drawn) => ({ ...drawn, sizes: [2 * LARGEST] }),
  ),
];
