import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { writeScaffold } from "../../../graders/designs/authoring/scaffold/write-scaffold.ts";
import { PACKAGE_ROOT } from "../../../graders/files/index.ts";
import { Candidate } from "../../dev/e2e/candidate.ts";
import { testWorkspace } from "../../dev/e2e/test-workspace.ts";

async function workspaceThatMetUber() {
  const warnings: string[] = [];
  const workspace = testWorkspace(undefined, { stderr: { write: (it) => warnings.push(it) } });
  const action = { kind: "opened", stage: null, isRevealed: false, stageCount: 6 } as const;
  await workspace.designs.recordAction({ system: "uber", action });
  return { workspace, warnings };
}

const SYSTEMS = "worksheets/systems";

function copyUber(folder: string) {
  for (const it of ["uber", "uber.json"])
    cpSync(join(PACKAGE_ROOT, "templates", SYSTEMS, it), join(folder, SYSTEMS, it), {
      recursive: true,
    });
}

function edit(folder: string, name: string, pattern: RegExp, text: string) {
  const file = join(folder, SYSTEMS, name);
  writeFileSync(file, readFileSync(file, "utf8").replace(pattern, text));
}

test.each([
  ["uber.json", /^\{/, ""],
  ["uber/flaws.md", /^rule: .*/gm, "rule: no-such-rule"],
  ["uber/flaws.md", /^rename: .*/gm, "rename: Nothing = Something"],
])("a coach's %s with a broken %s blocks no other drill", async (name, broken, text) => {
  const { workspace, warnings } = await workspaceThatMetUber();
  copyUber(workspace.name);
  const systems = async () =>
    (await workspace.drills.session({ kind: "flaw" }))!.next.map(({ system }) => system);
  expect(await systems()).toContain("uber");
  edit(workspace.name, name, broken, text);
  const others = await systems();
  expect(others).toHaveLength(3);
  expect(others).not.toContain("uber");
  expect(warnings.join("")).toContain("kata worksheet verify uber");
});

test("a file in place of the folder of worksheets stops no drill", async () => {
  const { workspace } = await workspaceThatMetUber();
  writeFileSync(join(workspace.name, "worksheets"), "");
  expect((await workspace.drills.session({}))!.next[0]).toBeDefined();
});

test("a coach's flaws cannot control the terminal that verifies them", async () => {
  const user = new Candidate();
  writeScaffold(user.dir, "notes", "Notes");
  edit(user.dir, "notes/flaws.md", /^rule: .*/m, "rule: a\u001B[2Jb");
  expect(await user.kata("worksheet", "verify", "notes")).toContain("a[2Jb");
});
