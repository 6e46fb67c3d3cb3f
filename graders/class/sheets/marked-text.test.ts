import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import type { ClassState } from "../class-state.ts";
import { gradeKey } from "../plan-class.ts";
import { markedText } from "./marked-text.ts";

const TEXT = "4 × 10\x92\n";
const key = gradeKey("designs/chat", ["a"], createHash("sha256").update(TEXT).digest("hex"));
const STATE = {
  katas: [{ slug: "designs/chat", specHash: "a" }],
  students: [{ student: "ada", attempts: { "designs/chat": { key, file: "chat.md" } } }],
} as unknown as ClassState;

test.each(["latin1", "utf16le"] as const)(
  "a file in %s is read only if it was marked",
  (encoding) => {
    expect(markedText(STATE, Buffer.from("4 × 10\x92\r\n", encoding))).toBe(TEXT);
    expect(markedText(STATE, Buffer.from("5 × 10\x92\r\n", encoding))).toBeUndefined();
  },
);
