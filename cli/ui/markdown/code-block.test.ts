import { createElement } from "react";
import { renderToReadableStream } from "react-dom/server";
import { expect, test, vi } from "vitest";
import { CodeBlock } from "./code-block.tsx";

vi.mock("./highlighted-code.tsx", () => Promise.reject(new TypeError("Failed to fetch")));

test("code is still shown if the highlighter cannot be downloaded", async () => {
  const errors: unknown[] = [];
  const stream = await renderToReadableStream(createElement(CodeBlock, { code: "f(1)" }), {
    onError: (error) => void errors.push(error),
  });
  await stream.allReady;
  expect(await new Response(stream).text()).toContain("f(1)");
  expect(errors).toEqual([]);
});
