/** Published examples, odd values and invalid ones. */
import { type Call, call, notIntegersIn } from "kata/harness";
import type * as Stub from "../../../katas/apis/protobuf-codec/stub.ts";
import { one } from "./inputs.ts";
import type { Type } from "./model.ts";

/** From the Encoding page of the documentation; the ZigZag rows have a tag added. */
export const documented: readonly (readonly [Type, number, boolean, unknown, string])[] = [
  ["int32", 1, false, 150, "08 96 01"],
  ["int32", 1, false, -2, "08 fe ff ff ff ff ff ff ff ff 01"],
  ["string", 2, false, "testing", "12 07 74 65 73 74 69 6e 67"],
  [one("int32"), 3, false, { a: 150 }, "1a 03 08 96 01"],
  ["int32", 6, true, [3, 270, 86_942], "32 06 03 8e 02 9e a7 05"],
  ["sint32", 1, false, -1, "08 01"],
  ["sint32", 1, false, 1, "08 02"],
  ["sint32", 1, false, -2, "08 03"],
  ["sint32", 1, false, 2 ** 31 - 1, "08 fe ff ff ff 0f"],
  ["sint32", 1, false, -(2 ** 31), "08 ff ff ff ff 0f"],
  ["sint32", 1, false, -500, "08 e7 07"],
];

export const good: Stub.Field = { name: "good", number: 1, type: "int32" };
/** Each value alone and in a list, after a good field that must not leak into the next call. */
function encodeEach(type: Type, values: readonly unknown[]): Call<"encode">[] {
  return values.flatMap((value) =>
    [false, true].map((repeated) => {
      const fields = [good, { name: "bad", number: 2, type, repeated }];
      return call("encode", { fields }, { good: 1, bad: repeated ? [value] : value });
    }),
  );
}

export const BAD_VALUES = {
  RangeError: [
    ...encodeEach("int32", notIntegersIn(-(2 ** 31), 2 ** 31 - 1)),
    ...encodeEach("sint32", notIntegersIn(-(2 ** 31), 2 ** 31 - 1)),
    ...encodeEach("uint32", notIntegersIn(0, 2 ** 32 - 1)),
    ...encodeEach("fixed32", notIntegersIn(0, 2 ** 32 - 1)),
    ...encodeEach("int64", [2n ** 63n, -(2n ** 63n) - 1n]),
    ...encodeEach("uint64", [2n ** 64n, -1n]),
    ...encodeEach("string", ["\ud800", "a\udc00b", "é\ud83d"]),
  ],
  TypeError: [
    ...encodeEach("int32", ["1", 1n, true, [1]]),
    ...encodeEach("uint32", ["1", 1n, false, {}]),
    ...encodeEach("sint32", ["1"]),
    ...encodeEach("fixed32", ["1"]),
    ...encodeEach("int64", [1, "1", true]),
    ...encodeEach("uint64", [1, 0, ""]),
    ...encodeEach("bool", [0, 1, "true"]),
    ...encodeEach("double", ["1", 1n, true]),
    ...encodeEach("string", [1, new Uint8Array(1), false]),
    ...encodeEach("bytes", ["a", [1], 0]),
    ...encodeEach(one("int32"), [1, "a", true]),
  ],
};

const named = (name: string): Stub.MessageType => ({
  fields: [{ name, number: 1, type: "int32" }],
});
export const ODD_MESSAGES: readonly { type: Stub.MessageType; message: Stub.Message }[] = [
  { type: one("double"), message: { a: -0 } },
  { type: one("string"), message: { a: "\ufeffa" } },
  { type: one(one("int32")), message: { a: null } },
  { type: one("int32"), message: Object.create({ a: 1 }) as Stub.Message },
  ...["__proto__", "toString", ""].flatMap((name) =>
    [{}, Object.fromEntries([[name, 1]])].map((message) => ({ type: named(name), message })),
  ),
];
