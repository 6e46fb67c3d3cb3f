import { expect, test } from "vitest";
import { containBuffer } from "./contain-buffer.ts";
import { deepEqual } from "./deep-equal.ts";
import { stringify } from "./violation.ts";

test("a Buffer has memory of its own, and the pool cannot be turned back on", () => {
  containBuffer();
  containBuffer();
  expect(Reflect.set(Buffer, "poolSize", 8_192)).toBe(false);
  const made = [
    Buffer.from("abc"),
    Buffer.from("YWJj", "base64"),
    Buffer.from([1, 2, 3]),
    Buffer.concat([Buffer.from("a"), Buffer.from("bc")]),
    Buffer.allocUnsafe(3),
  ];
  expect(made.map(({ buffer }) => buffer.byteLength)).toEqual([3, 3, 3, 3, 3]);
  expect(Buffer.allocUnsafeSlow(4_096).some((byte) => byte !== 0)).toBe(false);
});

test("a Buffer equals a Uint8Array with the same bytes", () => {
  expect(deepEqual([Buffer.of(1, 2)], [Uint8Array.of(1, 2)])).toBe(true);
  expect(deepEqual(Buffer.of(1, 2), Uint8Array.of(1, 3))).toBe(false);
  expect(deepEqual(Buffer.of(1, 2), Int8Array.of(1, 2))).toBe(false);
  expect(stringify([Buffer.of(1, 2)])).toBe(stringify([Uint8Array.of(1, 2)]));
});
