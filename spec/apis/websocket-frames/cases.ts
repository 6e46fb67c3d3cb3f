import { awkward, equal, onShortStack, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/apis/websocket-frames/stub.ts";

export function lengthCases({ MessageReader }: Pick<typeof Stub, "MessageReader">): WorkedCases {
  return {
    "under a limit of 100,000 bytes, a header declares 65,536 plus one higher bit": () => {
      for (let bit = 17n; bit < 63n; bit += 1n) {
        const header = Uint8Array.of(0x82, 127, ...new Uint8Array(8));
        new DataView(header.buffer).setBigUint64(2, 2n ** bit + 65_536n);
        const reader = new MessageReader({ role: "client", maxMessageBytes: 100_000 });
        equal(
          reader.push(header),
          [{ type: "fail", code: 1009 }],
          `the events for 2^${bit} + 65,536`,
        );
      }
    },
  };
}

export function widthCases({ MessageReader }: Pick<typeof Stub, "MessageReader">): WorkedCases {
  const newReader = () => new MessageReader({ role: "client", maxMessageBytes: 38_000 });
  const message = { type: "binary", data: new Uint8Array(38_000) };
  return {
    "a frame of 38,000 zeros arrives byte by byte, and most of the stack is in use": () => {
      const reader = newReader();
      reader.push(Uint8Array.of(0x82, 126, 38_000 >> 8, 38_000 & 255));
      for (const _ of upTo(37_999)) reader.push(Uint8Array.of(0));
      equal(
        onShortStack(() => reader.push(Uint8Array.of(0))),
        [message],
        "the last byte's events",
      );
    },
    "a message of 38,000 zeros has a frame for each, and most of the stack is in use": () => {
      const reader = newReader();
      for (const i of upTo(37_999)) reader.push(Uint8Array.of(i === 0 ? 2 : 0, 1, 0));
      equal(
        onShortStack(() => reader.push(Uint8Array.of(0x80, 1, 0))),
        [message],
        "the last frame's events",
      );
    },
  };
}

export function fragmentCases({ MessageReader }: Pick<typeof Stub, "MessageReader">): WorkedCases {
  return {
    "a message starts with an empty fragment, and a new message follows": () => {
      for (const first of [1, 2])
        for (const second of [0x01, 0x02, 0x81, 0x82]) {
          const reader = new MessageReader({ role: "client", maxMessageBytes: 9 });
          equal(
            reader.push(Uint8Array.of(first, 0, second, 0)),
            [{ type: "fail", code: 1002 }],
            `the events for the bytes ${first}, 0, ${second}, 0`,
          );
        }
    },
    'under a limit of 4 GiB, "A" is followed by 12,000 empty fragments': () => {
      const reader = new MessageReader({ role: "client", maxMessageBytes: 2 ** 32 });
      equal(reader.push(Uint8Array.of(1, 1, 65)), [], "the events for the first frame");
      for (const i of upTo(awkward.PAST_CAPS.batch))
        equal(reader.push(Uint8Array.of(0, 0)).length, 0, `events for fragment ${i + 1}`);
      equal(
        reader.push(Uint8Array.of(0x80, 0)),
        [{ type: "text", text: "A" }],
        "the events for the final frame",
      );
    },
  };
}
