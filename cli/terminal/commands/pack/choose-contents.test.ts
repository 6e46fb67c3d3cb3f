import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { afterAll, expect, test } from "vitest";
import {
  makeScratchFolder,
  removeScratchFolder,
} from "../../../../graders/files/scratch-folder.ts";
import { readPack } from "../../../../graders/katas/catalog/packs/read-pack.ts";
import { resolvePacks } from "../../../../graders/records/packs/resolve-packs.ts";
import { createContext } from "../../../context.ts";
import { RANGE_SET, RANGE_SET_SOLUTION } from "../../../dev/e2e/range-set.ts";
import { filesUnder } from "../../../../graders/files/files-under.ts";
import { findTemplateText } from "../../../workspace/packs/authoring/find-template-text.ts";
import { finishKata } from "../../../workspace/packs/authoring/finish-kata.ts";
import { EXAMPLE_MARK } from "../../../workspace/packs/authoring/kata-templates.ts";
import { readNotes } from "../../../workspace/katas/read-notes.ts";
import { inLanguage } from "../../../../graders/katas/catalog/in-language.ts";
import { cleanVerification, skipProof } from "../../../dev/e2e/skip-proof.ts";
import type { FrontEnd } from "../../../workspace/front-end.ts";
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

/** A new pack with the example of `kata author new`, named range-set. */
async function coachesPack(name: string, chapter = "basics", kind = "data-structure") {
  await kata(home, `pack new ${name} --author Ada`);
  const dir = join(home, name);
  await kata(dir, `author new range-set --chapter ${chapter} --kind ${kind}`);
  const read = (path: string) => readFileSync(join(dir, path), "utf8");
  const write = (path: string, text: string) => writeFileSync(join(dir, path), text);
  return {
    dir,
    read,
    write,
    edit: (path: string, from: string, to: string) => write(path, read(path).replace(from, to)),
    writeOwnKata: () => Object.entries(RANGE_SET).forEach(([path, text]) => write(path, text)),
    deleteExample() {
      for (const tree of ["katas", "solutions", "spec"])
        rmSync(join(dir, tree, "basics/high-water-mark"), { recursive: true });
    },
    choose: () => chooseContents(readPackContents(readPack(dir, dir)), dir),
    own: () =>
      readPackContents(readPack(dir, dir)).katas.find(({ slug }) => slug.endsWith("range-set"))!,
    build() {
      skipProof(dir, dir);
      return kata(dir, "pack build --for students");
    },
  };
}

const STATEMENT = "katas/basics/range-set/README.md";
const STUB = "katas/basics/range-set/stub.ts";
const slugsOf = ({ contents }: ReturnType<typeof chooseContents>) =>
  contents.katas.map(({ slug }) => slug);

test("as in 0.6.0, a build exits with 0 if only the example is ready, and with 2 if nothing is", async () => {
  const pack = await coachesPack("early");
  // Without a budget, nothing is timed.
  rmSync(join(pack.dir, "spec/basics/high-water-mark/high-water-mark.bench.ts"));
  pack.edit("katas/basics/range-set/kata.json", "stable", "draft");
  const withExample = await pack.build();
  expect(withExample.code, withExample.text).toBe(0);
  expect(withExample.text).toMatch(/its only kata is the example[^]*range-set is a draft/);
  pack.deleteExample();
  expect(await pack.build()).toMatchObject({ code: 0, text: expect.stringContaining("1 lesson") });
  for (const name of ["README.md", "cards.yaml"]) rmSync(join(pack.dir, "katas/basics", name));
  expect(await pack.build()).toMatchObject({ code: 2, text: expect.stringContaining('"stable"') });
});

test("a new kata replaces the pack's example once it is written, unless it is a draft", async () => {
  const pack = await coachesPack("gym");
  expect(slugsOf(pack.choose())).toEqual(["gym/high-water-mark"]);
  pack.writeOwnKata();
  expect(slugsOf(pack.choose())).toEqual(["gym/range-set"]);
  expect(pack.choose().contents.lessonsAndCards).toMatchObject({ files: [], warnings: [] });
  pack.edit("katas/basics/README.md", "Small parts", "Ranges, and other parts");
  expect(countContents(pack.choose().contents)).toMatchObject({ lessons: 1, cards: 0 });
  pack.edit("katas/basics/range-set/kata.json", "stable", "draft");
  expect(slugsOf(pack.choose())).toEqual(["gym/high-water-mark"]);
});

test("the examples in a pack of an earlier release, which have no mark, are still handed out", async () => {
  const pack = await coachesPack("unmarked");
  for (const name of ["high-water-mark", "range-set"])
    pack.edit(`spec/basics/${name}/${name}.spec.ts`, EXAMPLE_MARK, "");
  expect(slugsOf(pack.choose())).toHaveLength(2);
  for (const each of pack.choose().contents.katas) {
    expect(findTemplateText(each)).toEqual([]);
    for await (const change of finishKata(each)) expect.unreachable(change.file);
  }
});

test("a lesson is handed out while its chapter's kata is not written", async () => {
  const pack = await coachesPack("lesson", "ranges");
  pack.deleteExample();
  expect(countContents(pack.choose().contents)).toMatchObject({ katas: 0, lessons: 1 });
});

test.for(["data-structure", "codec", "async", "simulation", "system"])(
  "a build deletes the unchanged files of the %s example, and refuses its hints",
  async (kind) => {
    const pack = await coachesPack(`from-${kind}`, "basics", kind);
    const hints = /## Hints[^]*?(?=## Follow)/.exec(pack.read(STATEMENT))?.[0] ?? "";
    pack.writeOwnKata();
    pack.write(STATEMENT, `${pack.read(STATEMENT)}\n${hints.replaceAll(" the ", "\nthe ")}`);
    const { code, text } = await pack.build();
    expect(code).toBe(4);
    expect(text).toMatch(/README.md:\d+: text of the example/);
    const files = filesUnder(pack.dir).filter((file) => /range-set/.test(dirname(file)));
    expect(files.map((file) => basename(file)).toSorted()).toEqual([
      "README.md",
      "kata.json",
      "range-set.spec.ts",
      "solution.ts",
      "stub.ts",
    ]);
    expect(pack.read("katas/basics/range-set/kata.json")).not.toMatch(/likes|levels"/);
    expect(text.includes(`Removed the example's "serve" and "levels"`)).toBe(kind === "system");
  },
);

test("a build keeps every file that the author has changed, and refuses a solution in the statement", async () => {
  const pack = await coachesPack("leaky");
  pack.writeOwnKata();
  pack.edit("solutions/basics/range-set/NOTES.md", "A quota", "A set");
  pack.write(STATEMENT, `${pack.read(STATEMENT)}\n\`\`\`ts\n${RANGE_SET_SOLUTION}\`\`\`\n`);
  expect(await pack.build()).toMatchObject({
    code: 4,
    text: expect.stringMatching(/holds\s+a\s+solution/),
  });
  expect(pack.read("solutions/basics/range-set/NOTES.md")).toContain("A set");
});

test.for([
  ["data-structure", /\bamount\b|\bOptions\b/g, "$&2", false],
  ["data-structure", /\breset\b/g, "clear", true],
  ["simulation", /\bOptions\b/g, "Settings", false],
  ["simulation", /"list"/g, '"elect"', true],
] as const)(
  "the %s example with %s renamed to %s loses files: %s",
  async ([kind, from, to, loses]) => {
    const pack = await coachesPack(`renamed-${kind}-${loses}`, "basics", kind);
    pack.write(STUB, pack.read(STUB).replaceAll(from, to));
    const kinds = [];
    for await (const change of finishKata(pack.own())) kinds.push(change.kind);
    expect(kinds.includes("deleted")).toBe(loses);
    expect(kinds).not.toContain("outdated");
    expect(findTemplateText(pack.own()).length > 0).toBe(loses);
  },
);

test("a build generates only the parts of a statement that are empty or the example's", async () => {
  const pack = await coachesPack("parts");
  const generated = /## Interface[^]*?(?=## Contract)/.exec(pack.read(STATEMENT))?.[0];
  const budgets = /## Budgets[^]*?end -->\n/.exec(pack.read(STATEMENT))?.[0];
  pack.writeOwnKata();
  const start = `${pack.read(STATEMENT)}\n`;
  const build = async (parts: string) => {
    pack.write(STATEMENT, start + parts);
    return { ...(await pack.build()), parts: pack.read(STATEMENT).slice(start.length) };
  };
  expect((await build(`${generated}${budgets}`)).parts).toMatch(/class RangeSet[^#]*cover[^#]*$/);
  expect((await build("## Interface\n\n```ts\n```\n")).parts).toContain("cover(");
  expect((await build(`${budgets}\nBe quick.\n`)).parts).toBe("## Budgets\n\nBe quick.\n");
  const written = `## Interface\n\n\`\`\`ts\nset.cover(1, 2);\n\`\`\`\n\n${budgets?.replace("30×", "Some")}`;
  const kept = await build(written);
  expect(kept).toMatchObject({ code: 0, parts: written });
  expect(kept.text).toMatch(/kept the interface[^]*kept the budgets[^]*author docs/);
});

test("Python's files are generated only if they are missing, and its notes need no NOTES.md", async () => {
  const pack = await coachesPack("snake");
  pack.writeOwnKata();
  mkdirSync(join(pack.dir, "katas/basics/range-set/python"));
  pack.write("katas/basics/range-set/python/python.yaml", "{}\n");
  pack.write("katas/basics/range-set/python/stub.py", "# Mine\n");
  pack.write("solutions/basics/range-set/NOTES.python.md", "## Idea\n\nUse bisect.\n");
  const kinds: Record<string, string> = {};
  for await (const { file, kind } of finishKata(pack.own()))
    if (file.includes("python")) kinds[basename(file)] = kind;
  expect(kinds).toEqual({
    "interface.json": "generated",
    "README.md": "generated",
    "stub.py": "outdated",
  });
  expect(pack.read("katas/basics/range-set/python/stub.py")).toBe("# Mine\n");
  expect(readNotes(inLanguage(pack.own(), "python").paths)).toContain("Use bisect.");
});

test("a deletion is reported even if a later step fails", async () => {
  const pack = await coachesPack("broken");
  pack.write(STUB, RANGE_SET[STUB]!);
  pack.write("spec/basics/range-set/range-set.bench.ts", 'throw new Error("broken");\n');
  const { code, text } = await pack.build();
  expect(code).not.toBe(0);
  expect(text).toMatch(/Deleted .*NOTES\.md/);
});

test("students get the files that a kata imports or links to, unless they hold a solution", async () => {
  const pack = await coachesPack("linked");
  pack.writeOwnKata();
  const files = {
    "shapes.ts": 'export type { Point } from "./point.ts";\n',
    "point.ts": "export type Point = number;\n",
    "line.svg": "<svg/>",
    "answer.ts": RANGE_SET_SOLUTION,
    "draft.txt": "Merge the ranges.",
  };
  for (const [name, text] of Object.entries(files))
    pack.write(`katas/basics/range-set/${name}`, text);
  pack.edit(
    "spec/basics/range-set/range-set.spec.ts",
    "\n",
    '\nimport type { Point } from "../../../katas/basics/range-set/shapes.ts";\n',
  );
  pack.edit(STATEMENT, "## Contract", "![A line](line.svg) [More](./answer.ts)\n\n## Contract");
  expect(await pack.build()).toMatchObject({
    code: 0,
    text: expect.stringContaining("answer.ts, which holds a solution"),
  });
  const copy = join(pack.dir, "linked-for-students/katas/basics/range-set");
  expect(Object.keys(files).filter((name) => existsSync(join(copy, name)))).toEqual([
    "shapes.ts",
    "point.ts",
    "line.svg",
  ]);
});

test("the copy for an autograder only warns of the example's text or a solution in the statement", async () => {
  const pack = await coachesPack("warned");
  pack.writeOwnKata();
  pack.deleteExample();
  pack.edit(STATEMENT, "## Contract", "How would several servers share one quota?\n\n## Contract");
  pack.write(STATEMENT, `${pack.read(STATEMENT)}\n\`\`\`ts\n${RANGE_SET_SOLUTION}\`\`\`\n`);
  expect(await pack.build()).toMatchObject({ code: 4 });
  let text = "";
  const stderr = { write: (more: string) => (text += more) };
  const base = { ...createContext(process), cwd: pack.dir, stderr };
  const ctx = { ...base, packs: resolvePacks(base, [pack.dir]) };
  const contents = readPackContents(readPack(pack.dir, pack.dir));
  await buildForStudents(ctx, contents, `${pack.dir}-copy`, "warn");
  expect(text).toMatch(/Warning: .*README.md:\d+: text of the example/);
  expect(text).toMatch(/Warning: students can read .*README.md, and it is much like a solution/);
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
  expect(run).toEqual({ code: 0, text: expect.stringContaining("pack build --for students") });
});

test("a build on a machine that is too busy to time the reference exits with 5", async () => {
  await kata(home, "pack new busy --author Ada");
  const cwd = join(home, "busy");
  const base = { ...createContext(process), cwd };
  const ctx = { ...base, packs: resolvePacks(base, [cwd]) };
  const notMeasured = [{ check: "reference-passes" }];
  const result = { ...cleanVerification("busy/high-water-mark"), notMeasured };
  const frontEnd = { verify: async () => [{ result, isCached: false }] } as unknown as FrontEnd;
  const built = buildForStudents(
    ctx,
    readPackContents(readPack(cwd, cwd)),
    `${cwd}-copy`,
    "refuse",
    frontEnd,
  );
  await expect(built).rejects.toMatchObject({ code: "too-busy", exit: 5 });
});
