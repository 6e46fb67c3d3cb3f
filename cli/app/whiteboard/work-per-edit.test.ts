// @vitest-environment happy-dom
import { fireEvent } from "@testing-library/react";
import type * as React from "react";
import { expect, test, vi } from "vitest";
import { calculate } from "../../../graders/designs/calculate/calculation.ts";
import { splitBlocks } from "../../../graders/designs/sheet/document/split-blocks.ts";
import { box, click, fill, renderBoard } from "./fixtures/render-board.tsx";

vi.mock("../../../graders/designs/calculate/calculation.ts", { spy: true });
vi.mock("../../../graders/designs/sheet/document/split-blocks.ts", { spy: true });
// What the board defers, such as trying a repair, never comes, so only what the figures wait for is counted.
vi.mock("react", async (original) => {
  const react = await original<typeof React>();
  const useDeferredValue = (...values: unknown[]) => react.useState(() => values.at(-1))[0];
  return { ...react, useDeferredValue };
});

function workOf(action: () => void): { reads: number; calculations: number } {
  vi.mocked(splitBlocks).mockClear();
  vi.mocked(calculate).mockClear();
  action();
  return {
    reads: vi.mocked(splitBlocks).mock.calls.length,
    calculations: vi.mocked(calculate).mock.calls.length,
  };
}

test("an edit reads the sheet once and calculates once, and a selection does neither", () => {
  const text = renderBoard("twitter", "answers");
  const once = { reads: 1, calculations: 1 };
  // From the first move on, the sheet has the positions of its boxes, as one drawn on the board does.
  fireEvent.keyDown(box("Fan-out"), { key: "ArrowRight" });
  click(box("Fan-out"));
  expect(workOf(() => fill("Machines", "43"))).toEqual(once);
  expect(box("Fan-out").textContent).toContain("43 machines");
  expect(workOf(() => fill("Name", "Spreader"))).toEqual(once);
  expect(workOf(() => click("Cache"))).toEqual(once);
  expect(workOf(() => click(/^follow/))).toEqual({ reads: 0, calculations: 0 });
  expect(workOf(() => click("Delete step 3"))).toEqual(once);
  click("Add steps");
  click(box("Cache"));
  expect(workOf(() => click("read follows"))).toEqual(once);
  expect(text()).toContain("Feed service->>Cache: read follows");
  expect(workOf(() => fireEvent.keyDown(box("Indexer"), { key: "Delete" }))).toEqual(once);
});

test("so does an edit of the user's own design, which has the coach beside it", () => {
  renderBoard("url-shortener");
  for (const name of ["Skip the estimates", "Add a service", "Add a database", "Draw the request"])
    click(name);
  click(box("Service"));
  click("Skip the guide");
  click(box("SQL database"));
  expect(workOf(() => click("read links"))).toEqual({ reads: 1, calculations: 1 });
});

test("so does an edit of a round's sheet, which asks for fewer estimates", () => {
  renderBoard("twitter", "answers", (sheet) => sheet.replace(/^version: .*/m, "$&\nestimates: 3"));
  fireEvent.keyDown(box("Fan-out"), { key: "ArrowRight" });
  click(box("Fan-out"));
  expect(workOf(() => fill("Machines", "43"))).toEqual({ reads: 1, calculations: 1 });
});
