import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { folderWith } from "../../../fixtures/folder-with.ts";
import { DefinitionText } from "../../task/definition-text.ts";
import { findSystems } from "../../task/find-systems.ts";
import { folderOf, readDefinitionFile } from "../../task/read-definition-file.ts";
import type { System } from "../../task/system.ts";
import { openSystemFile } from "../open/open-system.ts";
import { writeScaffold } from "../scaffold/write-scaffold.ts";
import { ignoredKeys } from "./ignored-keys.ts";
import { ignoredLines } from "./ignored-lines.ts";

const ignoredIn = (written: unknown): string[] =>
  ignoredKeys(written, written as System).map(({ place }) => (place as string[]).join("."));

test("nothing is ignored in our own systems, or in a new task", async () => {
  const files = new Map(findSystems(PACKAGE_ROOT));
  files.set("notes", writeScaffold(folderWith({}), "notes", "Notes"));
  for (const [slug, file] of files) {
    const written = new DefinitionText(readDefinitionFile(file)).value;
    expect(ignoredKeys(written, await openSystemFile(file)), slug).toEqual([]);
    expect(ignoredLines(folderOf(file), slug), slug).toEqual([]);
  }
});

const TYPED = { typedSince: 1, edition: 2 };
const WORDS = { data: { notes: { synonyms: ["memos"] } } };
const ENTITIES = [{ id: "notes", isUnbounded: true }];

test.for<[object, string[]]>([
  [{ design: TYPED, flows: [] }, ["flows"]],
  [{ design: { ...TYPED, since: 2, typedSince: 2 }, flows: [] }, []],
  [{ design: { ...TYPED, ...WORDS } }, ["design.data.notes.synonyms"]],
  [{ design: { ...TYPED, ...WORDS, typedSince: 2 } }, []],
  [{ design: { typedSince: 1 }, entities: ENTITIES }, ["entities.notes.isUnbounded"]],
  [{ design: TYPED, entities: ENTITIES }, []],
  [{ design: { edition: 9 } }, ["design.edition"]],
  [{ sections: { deepDive: {} } }, ["sections"]],
  [{ sections: [{ id: "api" }, { id: "api" }, "deepDive"] }, ["sections.1", "sections.2"]],
])("in %j, these keys have no effect: %j", ([written, places]) => {
  expect(ignoredIn(written)).toEqual(places);
});

test("a line that looks like a key, and is taken for prose, gets a remark", () => {
  const folder = folderWith({
    "right/a.md": "Note: this is prose.\nfails: peak\n## Questions\nslide: a\n",
    "wrong-designs/a.md": "fails: peak\nRule: a\nrules: a\nsays: a\nsays: b\n```\nRule: a\n```\n",
    "wrong/a.md": "slip: a\nloses: b\nrule: c\n",
  });
  expect(ignoredLines(folder, "notes").map(({ place, fix }) => [place, fix])).toEqual([
    [{ name: "right/a.md", line: 2 }, "Delete it."],
    [{ name: "wrong-designs/a.md", line: 2 }, 'Write "rule:".'],
    [{ name: "wrong-designs/a.md", line: 3 }, 'Write "rule:".'],
    [{ name: "wrong-designs/a.md", line: 5 }, "Keep only one."],
    [{ name: "wrong/a.md", line: 3 }, "Delete it."],
  ]);
});
