import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import {
  makeScratchFolder,
  removeScratchFolder,
} from "../../../../graders/files/scratch-folder.ts";
import { readPack } from "../../../../graders/katas/catalog/packs/read-pack.ts";
import { resolvePacks } from "../../../../graders/records/packs/resolve-packs.ts";
import { createContext } from "../../../context.ts";
import { cleanVerification } from "../../../dev/e2e/skip-proof.ts";
import type { Face } from "../../../workspace/face.ts";
import { runCommandLine } from "../../../run-command-line.ts";
import {
  countContents,
  readPackContents,
} from "../../../workspace/packs/contents/pack-contents.ts";
import { buildForStudents } from "../../dialogues/packs/build-for-students.ts";
import { chooseContents } from "./choose-contents.ts";

const home = makeScratchFolder("first-build");
afterAll(() => removeScratchFolder(home));

async function kata(cwd: string, line: string, isTty = false) {
  let text = "";
  const output = { write: (more: string) => (text += more) };
  const ctx = {
    ...createContext(process),
    cwd,
    stdout: output,
    stderr: output,
    isTty,
    stderrIsTty: isTty,
  };
  return { code: await runCommandLine(ctx, line.split(" ")), text };
}

/** A new pack with the draft range-set. */
async function coachesPack(name: string, chapter = "basics") {
  await kata(home, `pack new ${name} --author Ada`);
  const dir = join(home, name);
  await kata(dir, `author new range-set --chapter ${chapter}`);
  const edit = (path: string, from: string, to: string) =>
    writeFileSync(join(dir, path), readFileSync(join(dir, path), "utf8").replace(from, to));
  return {
    dir,
    edit,
    publish: () => edit(`katas/${chapter}/range-set/kata.json`, "draft", "stable"),
    deleteExample() {
      for (const tree of ["katas", "solutions", "spec"])
        rmSync(join(dir, tree, "basics/high-water-mark"), { recursive: true });
    },
    choose: () => chooseContents(readPackContents(readPack(dir, dir)), dir),
  };
}

test.each(["basics", "ranges"])(
  "a build refuses while the only own kata is a draft in %s",
  async (chapter) => {
    const pack = await coachesPack(`draft-${chapter}`, chapter);
    const { code, text } = await kata(pack.dir, "pack build --for students");
    expect(code).toBe(2);
    expect(text).toContain("range-set is still a draft, so students would get only the example");
    expect(text).toContain(join("katas", chapter, "range-set/kata.json"));
    pack.deleteExample();
    expect(pack.choose).toThrow("range-set is still a draft.");
  },
);

test("a lesson is handed out while its chapter's kata is still a draft", async () => {
  const pack = await coachesPack("lesson", "ranges");
  pack.deleteExample();
  pack.edit("katas/ranges/README.md", "asks about.", "asks about.\n\n## Merging\n\nSort first.");
  expect(countContents(pack.choose().contents)).toMatchObject({ katas: 0, lessons: 1 });
});

test("a build points out the example, and drops its lesson and cards once it is deleted", async () => {
  const pack = await coachesPack("gym");
  pack.publish();
  expect(await kata(pack.dir, "author where range-set")).toMatchObject({ code: 0 });
  expect(pack.choose().notes).toEqual([expect.stringContaining("high-water-mark is the example")]);
  pack.deleteExample();
  const { contents } = pack.choose();
  expect(countContents(contents)).toMatchObject({ katas: 1, lessons: 0, cards: 0 });
  expect(contents.lessonsAndCards).toMatchObject({ files: [], warnings: [] });
  expect(readFileSync(join(pack.dir, "README.md"), "utf8")).not.toContain("high-water-mark");
  pack.edit("katas/basics/README.md", "Small parts", "Ranges, and other parts");
  expect(countContents(pack.choose().contents)).toMatchObject({ lessons: 1, cards: 0 });
  expect((await kata(pack.dir, "--pack . show gym/basics")).text).toContain("gym/range-set");
});

test("author docs empties the table of a chapter whose last kata is gone", async () => {
  const pack = await coachesPack("older", "ranges");
  const table = "<!-- katas:begin -->\n[gone](high-water-mark/README.md)\n<!-- katas:end -->";
  pack.edit("katas/basics/README.md", "# Basics", `# Basics\n\n${table}`);
  pack.deleteExample();
  rmSync(join(pack.dir, "katas/ranges"), { recursive: true });
  await kata(pack.dir, "author docs");
  expect(readFileSync(join(pack.dir, "katas/basics/README.md"), "utf8")).not.toContain("gone");
});

test("a coach who gives every option but --plan is asked nothing", async () => {
  await kata(home, "pack new asked --author Ada");
  const options = "--chapter a --title T --kind codec --level beginner --difficulty 1 --minutes 9";
  const run = await kata(join(home, "asked"), `author new quiet ${options}`, true);
  expect(run).toEqual({ code: 0, text: expect.stringContaining("it is a draft") });
});

test("a build on a machine that is too busy to time the reference exits with 5", async () => {
  await kata(home, "pack new busy --author Ada");
  const cwd = join(home, "busy");
  const base = { ...createContext(process), cwd };
  const ctx = { ...base, packs: resolvePacks(base, [cwd]) };
  const notMeasured = [{ check: "reference-passes" }];
  const result = { ...cleanVerification("busy/high-water-mark"), notMeasured };
  const face = { verify: async () => [{ result, isCached: false }] } as unknown as Face;
  const built = buildForStudents(ctx, readPackContents(readPack(cwd, cwd)), `${cwd}-copy`, face);
  await expect(built).rejects.toMatchObject({ code: "too-busy", exit: 5 });
});
