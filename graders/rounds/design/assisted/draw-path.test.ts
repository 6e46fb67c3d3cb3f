import { expect, test } from "vitest";
import { SHEET } from "../../../fixtures/edited-sheet.ts";
import { drawPath } from "./draw-path.ts";

function redraw(step: string, sheet = SHEET): ReturnType<typeof drawPath> {
  const steps = ["Client->>API: book", step];
  return drawPath(sheet, { request: "book", steps, quote: "as I said" });
}

test("keeping a step's attributes does not make two writes a transaction", () => {
  const { sheet, lost } = redraw("API->>DB: write trips and write outbox");
  expect(sheet).toContain("API->>DB: write trips and write outbox\n");
  expect(lost).toContain("id=uuid");
});

test("a plain call that gets its attributes back says only once when it runs", () => {
  const before = SHEET.replace("API->>DB: write drivers", "API->>Worker: match [timeout=1s]");
  expect(redraw("API->>Worker: match, without waiting", before).sheet).toContain(
    "API->>Worker: match, without waiting [timeout=1s]",
  );
});
