import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { writeScaffold } from "../../../graders/designs/index.ts";
import { coursePack } from "../../../graders/fixtures/course-pack.ts";
import { testWorkspace } from "../../dev/e2e/test-workspace.ts";

test("a pack with a lesson is a course, and one with nothing to read or design is not", async () => {
  const packs = [
    coursePack("acme", { "katas/scans/README.md": "# Scans" }),
    coursePack("bare", {}),
  ];
  expect(await testWorkspace(undefined, { packs }).designs.courses()).toEqual([
    {
      namespace: "acme",
      author: "Acme School",
      lessons: [{ name: "acme:scans", title: "Scans" }],
      tasks: [],
    },
  ]);
});

test("the drills of an added system have their own place, and link to the lesson that they name", async () => {
  const { name, designs, drills } = testWorkspace();
  expect((await drills.overview()).courseFlaws).toEqual([]);
  const file = join(writeScaffold(name, "notes", "Notes"), "../notes/flaws.md");
  writeFileSync(
    file,
    readFileSync(file, "utf8").replaceAll(/^skill:/gm, "lesson: acme:scans/In/out\nskill:"),
  );
  expect(await designs.hasFlaws({ system: "notes" })).toBe(true);
  expect((await drills.overview()).courseFlaws).toMatchObject([{ system: "notes", total: 2 }]);
  const { next } = (await drills.session({ kind: "flaw", system: "notes" }))!;
  const { lesson } = await drills.answerFlaw({ id: next[0]!.id, guess: null });
  expect(lesson).toEqual({ chapter: "acme:scans", heading: "In/out" });
});
