import { equal, onShortStack, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/apis/protobuf-codec/stub.ts";
import { one } from "./inputs.ts";

export function listCases({ encode, decode }: Pick<typeof Stub, "encode" | "decode">): WorkedCases {
  return {
    "a list holds one byte array of 4 MiB and a byte": () => {
      const type = { fields: [{ name: "a", number: 1, type: "bytes", repeated: true }] } as const;
      const bytes = new Uint8Array(2 ** 22 + 6);
      bytes.set([10, 0x81, 0x80, 0x80, 2]);
      equal(
        (decode(type, bytes)["a"] as Uint8Array[])[0]?.length,
        2 ** 22 + 1,
        "the decoded length",
      );
    },
    "a list of 38,000 ones is encoded and decoded, and most of the stack is in use": () => {
      const type = { fields: [{ name: "a", number: 1, type: "int32", repeated: true }] } as const;
      const a = Array.from({ length: 38_000 }, () => 1);
      const decoded = onShortStack(() => decode(type, encode(type, { a })));
      equal((decoded["a"] as number[]).length, 38_000, "the decoded length");
    },
    "an empty packed record lies between two elements": () => {
      const type = { fields: [{ name: "a", number: 1, type: "int32", repeated: true }] } as const;
      equal(
        decode(type, Uint8Array.of(8, 1, 10, 0, 8, 2))["a"],
        [1, 2],
        "the list in 08 01 0a 00 08 02",
      );
    },
    "a list holds the same message object twice": () => {
      const item = {};
      const type = { fields: [{ name: "a", number: 1, type: { fields: [] }, repeated: true }] };
      equal([...encode(type, { a: [item, item] })], [10, 0, 10, 0], "the bytes");
    },
  };
}

export function mergeCases({ decode }: Pick<typeof Stub, "decode">): WorkedCases {
  return {
    "the bytes of { a: { a: { x: 1 } } } are followed by those of { a: { a: { y: 2 } } }": () => {
      const fields: Stub.Field[] = [
        { name: "x", number: 1, type: "int32" },
        { name: "y", number: 2, type: "int32" },
      ];
      const bytes = Uint8Array.of(10, 4, 10, 2, 8, 1, 10, 4, 10, 2, 16, 2);
      const outer = decode(one(one({ fields })), bytes)["a"] as Stub.Message | undefined;
      const inner = outer?.["a"] as Stub.Message | undefined;
      equal([inner?.["x"], inner?.["y"]], [1, 2], "the decoded x and y");
    },
  };
}
