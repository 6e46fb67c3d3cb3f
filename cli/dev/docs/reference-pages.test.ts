import { format } from "prettier";
import { expect, test } from "vitest";
import { folderWith } from "../../../graders/fixtures/folder-with.ts";
import { type ApiModule, readApi } from "./read-api.ts";
import { referencePages } from "./reference-pages.ts";

const MODULES = {
  index: `/** Toys. */
export { Box, open, /** The old name. */ open as unlock, /** @internal */ open as unbolt } from "./box.ts";
export * from "./bare.ts";
export * as arg from "./args/arg.ts";`,
  box: `/** Not importable. */
interface Lid { /** In cm. */ width: number }
interface Hinge { pin: number }
/** Holds things. */
export declare class Box {
    #private;
    /** @internal */
    hinge: Hinge;
    /** Shuts it. */
    shut(lid: Lid): void;
}
/**
 * Opens a box. Gently.
 * @throws RangeError if it is open.
 */
export declare function open(box: Box): void;`,
  bare: "/** About the file. */\n\nexport declare const bare: number;",
  "args/arg": "/** Arguments. */\n\n/** A key. */\nexport declare function key(): string;",
};

function toyApi(): ApiModule[] {
  const files = Object.entries(MODULES).flatMap(([name, text]) => [
    [`toys/${name}.ts`, text] as const,
    [`dist/toys/${name}.d.ts`, text.replaceAll("\n\n", "\n")] as const,
  ]);
  const exports = { "./toys": { types: "./dist/toys/index.d.ts" } };
  const manifest = JSON.stringify({ name: "kata", exports });
  return readApi(folderWith({ ...Object.fromEntries(files), "package.json": manifest }));
}

test("every export is found with its comment, and a comment on the file does not count", () => {
  expect(toyApi()[0]!.entries.map(({ kind, name, comment }) => [kind, name, comment])).toEqual([
    ["class", "Box", "/** Holds things. */"],
    ["function", "open", expect.stringContaining("Opens a box.")],
    ["function", "unlock", "/** The old name. */"],
    ["const", "bare", undefined],
    ["namespace", "arg", "/** Arguments. */"],
    ["function", "arg.key", "/** A key. */"],
  ]);
});

test("the pages show public members and the types behind them, as prettier would lay them out", async () => {
  const pages = await referencePages(toyApi());
  const page = pages.get("authoring/harness/toys.md");
  expect(page).toMatch(/Shuts it[^]*shut\(lid: Lid\)[^]*interface Lid[^]*In cm/);
  expect(page).toContain("Gently.\n\nThrows RangeError");
  expect(page).toContain("function unlock(box: Box): void;");
  expect(page).not.toMatch(/#private|hinge/i);
  expect(pages.get("authoring/harness/README.md")).toContain(
    "- [`open`](toys.md#function-open): Opens a box.\n",
  );
  for (const text of pages.values()) {
    expect(await format(text, { parser: "markdown", printWidth: 100 })).toBe(text);
  }
});
