// @vitest-environment happy-dom
import { cleanup, screen } from "@testing-library/react";
import { expect, test } from "vitest";
import { click, fill, press, renderBoard } from "../fixtures/render-board.tsx";

const guideText = () => screen.queryByLabelText("Guide")?.textContent;

test("the guide teaches one gesture at a time, ends at Review, and does not come back", () => {
  renderBoard("url-shortener");
  click("Draw");
  expect(guideText()).toContain("Pick a box below");
  click("Service");
  press("Enter");
  click("Database");
  press("Enter");
  expect(guideText()).toContain("press D to name its data");
  fill("Data in Database", "links");
  press("Enter");
  expect(guideText()).toContain("choose Trace requests");
  click("Trace", "write links in Database", "Review");

  cleanup();
  renderBoard("url-shortener");
  click("Draw");
  expect(screen.getByLabelText("Palette")).toBeDefined();
  expect(guideText()).toBeUndefined();
});

test("the guide goes at once when it is dismissed", () => {
  renderBoard("url-shortener");
  click("Draw");
  expect(guideText()).toBeDefined();
  click("Dismiss the guide");
  expect(guideText()).toBeUndefined();
});
