import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { colorDiagram } from "./color-diagram.ts";

const color = (kinds: string) =>
  colorDiagram(
    '<svg><g data-id="C"></g></svg>',
    `flowchart TD\n  %% kinds: ${kinds}\n  C[Redis]`,
    readFileSync("cli/ui/parts/tokens.css", "utf8"),
  );

test("a cache is pink, as on the board", () => {
  expect(color("C=cache")).toContain('[data-id="C"]{--family:light-dark(#c93f83, #f58fc0)}');
});

test("a misspelled box or kind fails the build", () => {
  expect(() => color("D=cache")).toThrow("D=cache names no box of the diagram.");
  expect(() => color("C=redis")).toThrow("C=redis names no kind of box.");
});
