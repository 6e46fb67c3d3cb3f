import { readFileSync } from "node:fs";
import { parseSync } from "rolldown/utils";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { kataPaths } from "../../../graders/katas/catalog/paths.ts";
import { readIndex } from "../../../graders/katas/catalog/read-index.ts";
import { createStyle } from "./style.ts";
import { wrapCode } from "./wrap-code.ts";

const wrapped = (code: string, width: number, language = "ts") =>
  wrapCode(code, language, width, createStyle(false));

function meaningOf(code: string): string {
  const { program, errors } = parseSync("block.ts", code);
  return JSON.stringify([program, errors.length], (key, value: unknown) => {
    if (key === "start" || key === "end") return undefined;
    return typeof value === "bigint" ? String(value) : value;
  });
}

test("the code of every statement means the same after it is wrapped", async () => {
  const blocks = (await readIndex({ root: PACKAGE_ROOT })).flatMap(({ chapter, slug }) => {
    const statement = readFileSync(kataPaths(PACKAGE_ROOT, chapter, slug).statement, "utf8");
    return statement.match(/(?<=^```ts\n)[^]*?(?=^```)/gm) ?? [];
  });
  expect(blocks.length).toBeGreaterThan(300);
  const changed = blocks.filter((code) =>
    [40, 80].some((width) => meaningOf(wrapped(code, width)) !== meaningOf(code)),
  );
  expect(changed).toEqual([]);
});

test("a comment stays a comment, and strings and shell commands stay whole", () => {
  expect(wrapped("f(); // one two three", 16)).toBe("f();\n    // one two\n    // three");
  expect(wrapped('return f("a, b // c", /d, e/);', 8)).toBe('return f("a, b // c",\n    /d, e/);');
  expect(wrapped("npm run build", 8, "sh")).toBe("npm run build");
});
