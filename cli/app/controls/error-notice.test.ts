import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { ErrorNotice } from "./error-notice.tsx";

const shown = (message: string) =>
  renderToStaticMarkup(createElement(ErrorNotice, { error: new TypeError(message) }));

test.each([
  ["Chromium", "Failed to fetch dynamically imported module: https://example.com/board.js"],
  ["Firefox", "error loading dynamically imported module: https://example.com/board.js"],
  ["Safari", "Importing a module script failed."],
])("code that %s could not download is explained, with the next step", (_, message) => {
  expect(shown(message)).toContain("Reload the page.");
  expect(shown(message)).not.toContain("module");
});

test("any other error keeps its message", () => {
  expect(shown("x is not a function")).toContain("x is not a function");
});
