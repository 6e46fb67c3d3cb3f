import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { folderWith } from "../../../fixtures/folder-with.ts";
import { verifyDefinition } from "../../../worksheets/verify-definition.ts";
import { writeScaffold } from "../scaffold/write-scaffold.ts";

async function verifyStarter(from = "", to = "") {
  const file = writeScaffold(folderWith({}), "notes", "Notes");
  writeFileSync(file, readFileSync(file, "utf8").replace(from, to));
  return await verifyDefinition(file, [{ slug: "lru-cache", status: "stable" }]);
}

test("the starter's question decides only the challenge that names it", async () => {
  expect(await verifyStarter()).toMatchObject({ findings: [], remarks: [] });
});

test("a challenge that gets a question by its topic is a remark, and fails nothing", async () => {
  const { findings, remarks } = await verifyStarter('["question.lostIndex"]', '["failover"]');
  expect(findings).toEqual([]);
  expect(remarks).toMatchObject([
    { check: "challenges", fix: expect.stringContaining('"question.lostIndex"') },
  ]);
});
