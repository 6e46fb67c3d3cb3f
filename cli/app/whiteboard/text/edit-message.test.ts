import { expect, test } from "vitest";
import { gistOf } from "./edit-message.ts";

test("a label shows the operations, or else the comment as Mermaid would", () => {
  expect(gistOf("write a [key=row] + write b [] why")).toBe("write a + write b");
  expect(gistOf("[] try #35;2#59; stop")).toBe("try #2; stop");
});
