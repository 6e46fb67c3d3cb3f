import { readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../../../graders/files/package-root.ts";
import { findKatas } from "../../../../../graders/katas/catalog/catalog.ts";
import { kataPaths } from "../../../../../graders/katas/catalog/paths.ts";
import { fullStatement } from "../../../../../graders/katas/catalog/statement-text.ts";
import * as kit from "../../../../../graders/kit/index.ts";
import { createContext } from "../../../../context.ts";
import { kitText } from "./kit-text.ts";

const ctx = { ...createContext(process), cwd: tmpdir() };
const headingsOf = async (word?: string) => (await kitText(ctx, word))?.match(/(?<=^## ).*/gm);

test("lists every value that the kit exports", async () => {
  expect(await headingsOf()).toEqual(expect.arrayContaining(Object.keys(kit)));
});

test("an export comes with the types that it needs, and an unknown word finds nothing", async () => {
  expect(await headingsOf("heap")).toEqual(["Heap"]);
  expect(await headingsOf("NodeContext")).toContain("NodeStorage");
  expect(await kitText(ctx, "python")).toContain("class NodeContext");
  expect(await kitText(ctx, "zzz")).toBeUndefined();
});

test("each statement whose stub imports the kit leads to all that it imports", async () => {
  let imported = 0;
  for (const { chapter, slug } of findKatas(PACKAGE_ROOT)) {
    const paths = kataPaths(PACKAGE_ROOT, chapter, slug);
    const names = /\{ (.*) \} from "kata\/kit"/.exec(readFileSync(paths.stub, "utf8"))?.[1];
    if (names === undefined) continue;
    imported += 1;
    const statement = fullStatement(readFileSync(paths.statement, "utf8"), slug);
    expect(statement).toContain(`\`kata show kit ${slug}\``);
    expect(await headingsOf(slug), slug).toEqual(expect.arrayContaining(names.split(", ")));
  }
  expect(imported).toBeGreaterThan(20);
});
