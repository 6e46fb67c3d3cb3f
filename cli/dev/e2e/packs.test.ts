import {
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { beforeAll, describe, expect, test } from "vitest";
import { EXAMPLE, PackFolder, SOUND } from "./pack-folder.ts";
import { awkwardFolder, runCli } from "./run-cli.ts";
import { skipProof } from "./skip-proof.ts";

const SLUG = "acme/high-water-mark";
const PROVING = "before its first use";
const ATTEMPT = `attempts/${SLUG}/high-water-mark.ts`;

interface Listed {
  readonly slug: string;
  readonly pack: { readonly license: string; readonly author: string } | null;
  readonly state: string;
  readonly best: number | null;
}

describe("a pack in a folder", () => {
  let place: PackFolder;
  const kata = (...args: string[]) => place.kata(args);
  beforeAll(async () => {
    place = await PackFolder.create("acme");
  });

  async function listed(...before: string[]): Promise<Listed | undefined> {
    const { stdout } = await kata(...before, "list", "--json");
    return (JSON.parse(stdout) as { katas: Listed[] }).katas.find(({ slug }) => slug === SLUG);
  }

  test("is used with --pack and not added by that", async () => {
    const facts = { license: "MIT", author: "Ada Lovelace" };
    expect(await listed("--pack", "../acme")).toMatchObject({ pack: facts, state: "new" });
    expect(await listed()).toBeUndefined();
  });

  test("is added once, and listed with license and author", async () => {
    const added = await kata("pack", "add", "../acme");
    expect(added).toMatchObject({ code: 0, stderr: "" });
    expect(added.stdout).toContain(
      "Added acme 0.1.0, MIT, by Ada Lovelace\nIt has 1 kata, 1 lesson, and 2 cards.",
    );
    expect((await kata("pack", "add", "../acme")).stdout).toContain("Already here");
    const { stdout } = await kata("list");
    expect(stdout).toMatch(/^acme: basics\n {2}0\.1\.0, MIT, by Ada Lovelace\n {2}acme\/high/m);
    const packs = await kata("pack", "list", "--json");
    expect(JSON.parse(packs.stdout)).toMatchObject({
      packs: [{ namespace: "acme", katas: [SLUG], problem: null }],
    });
  });

  test("reads without a proof, also if the namespace is left out", async () => {
    expect((await kata("show", SLUG)).stdout).toContain("High-water mark");
    expect((await kata("author", "where", SLUG, "is-the-highest")).stdout).toContain(
      `${EXAMPLE}/high-water-mark.spec.ts:`,
    );
    expect((await kata("show", "high-water-mark")).stdout).toContain("High-water mark");
    const stranger = await kata("start", "nobody/high-water-mark");
    expect(stranger.stderr).toContain("No pack is called nobody here");
  });

  test("is proven before its first use, and once", async () => {
    const first = await kata("start", SLUG);
    expect(first).toMatchObject({ code: 0 });
    expect(first.stderr).toContain(PROVING);
    expect(first.stdout).toContain(`Wrote ${ATTEMPT}`);
    expect(await kata("start", SLUG, "--again")).toMatchObject({ code: 0, stderr: "" });
  });

  test("keeps its kata if a Python port is broken, or a design task is too large", async () => {
    place.write(`katas/${EXAMPLE}/python/python.yaml`, "a: [");
    place.write(`katas/${EXAMPLE}/python/interface.json`, "{}");
    place.write("worksheets/systems/chat.json", " ".repeat(1_000_001));
    const graded = await kata("grade", SLUG);
    for (const folder of [`katas/${EXAMPLE}/python`, "worksheets"])
      rmSync(join(place.pack, folder), { recursive: true });
    expect(graded).toMatchObject({ code: 1, stderr: "" });
    expect(graded.stdout).toContain(`kata show ${SLUG}`);
  });

  test("is known where --dir put an attempt", async () => {
    const elsewhere = awkwardFolder();
    const begun = await kata("--pack", "../acme", "start", SLUG, "--dir", elsewhere);
    expect(begun).toMatchObject({ code: 0, stderr: "" });
    skipProof(elsewhere, place.pack);
    const attempt = join(elsewhere, SLUG, "high-water-mark.ts");
    writeFileSync(attempt, SOUND);
    const graded = await runCli(dirname(attempt), ["grade", "--no-budget"]);
    expect(graded).toMatchObject({ code: 0 });
    expect(graded.stdout).toContain(SLUG);
  });

  test("is graded by its folder, and remembered by its slug", async () => {
    writeFileSync(join(place.workspace, ATTEMPT), SOUND);
    const inside = dirname(join(place.workspace, ATTEMPT));
    expect(await runCli(inside, ["grade"])).toMatchObject({
      code: 0,
      stdout: expect.stringContaining(SLUG),
    });
    const history = readFileSync(join(place.workspace, ".kata/history.ndjson"), "utf8");
    expect(history).toContain(`"kata":"${SLUG}"`);
    expect(await listed()).toMatchObject({ state: "passed", best: 100 });
    expect((await runCli(inside, ["hint"])).stdout).toContain("Hint 1 of 3");
    expect((await kata("review", SLUG, "--solution")).stdout).toContain(
      "Walk-through: High-water mark",
    );
  });

  test("is proven again when a file of it changes, and refused when it has findings", async () => {
    const bug = `solutions/${EXAMPLE}/MISTAKES.md`;
    const before = place.read(bug);
    place.edit(bug, "#highest = -1", "#highest = missing");
    const refused = await kata("grade", SLUG);
    expect(refused).toMatchObject({ code: 4, stdout: "" });
    expect(refused.stderr).toContain(PROVING);
    expect(refused.stderr).toContain(`kata author verify ${SLUG}`);
    expect(refused.stderr).toContain("Ada Lovelace");
    place.write(bug, before);
    expect(await kata("start", SLUG, "--again")).toMatchObject({ code: 0, stderr: "" });
  });

  test("that is gone costs its own katas and nothing else", async () => {
    renameSync(place.pack, `${place.pack}-away`);
    const list = await kata("list");
    expect(list.code).toBe(0);
    expect(list.stdout).toContain("bloom-filter");
    expect(list.stderr).toContain("kata pack remove acme");
    expect(await kata("show", "bloom-filter")).toMatchObject({ code: 0, stderr: "" });
    expect(await kata("grade", SLUG)).toMatchObject({ code: 2, stdout: "" });
    renameSync(`${place.pack}-away`, place.pack);
  });

  test("is forgotten, and the attempts stay", async () => {
    expect(await kata("pack", "remove", "acme")).toMatchObject({ code: 0, stderr: "" });
    expect(await kata("pack", "remove", "acme")).toMatchObject({ code: 2, stdout: "" });
    expect(await listed()).toBeUndefined();
    expect(existsSync(join(place.workspace, ATTEMPT))).toBe(true);
    expect((await kata("pack")).stdout).toContain("No packs here");
  });
});

describe("a pack from npm", () => {
  test("is found in node_modules, also from a folder below, and checked there", async () => {
    const place = await PackFolder.untimed("nest");
    place.change("package.json", { license: "Apache-2.0" });
    const home = join(place.workspace, "node_modules/kata-pack-nest");
    cpSync(place.pack, home, { recursive: true });
    const below = join(place.workspace, "week 1");
    mkdirSync(below);
    const kata = (...args: string[]) => runCli(below, args);
    const missing = await kata("pack", "add", "kata-pack-none");
    expect(missing).toMatchObject({ code: 2, stdout: "" });
    expect(missing.stderr).toContain("npm install kata-pack-none");
    expect((await kata("pack", "add", "kata-pack-nest")).stdout).toContain("Apache-2.0");
    expect(readFileSync(join(below, ".kata/packs.json"), "utf8")).toContain('"npm"');
    expect(await kata("author", "verify", "nest", "--quick")).toMatchObject({ code: 0 });
    skipProof(below, home);
    expect(await kata("start", "nest/high-water-mark")).toMatchObject({ code: 0 });
    const attempt = join(below, "attempts/nest/high-water-mark/high-water-mark.ts");
    writeFileSync(attempt, SOUND);
    expect(await kata("grade", "nest/high-water-mark", "--json")).toMatchObject({ code: 0 });
    const reference = join(home, `solutions/${EXAMPLE}/solution.ts`);
    // Imports through a variable, which static analysis cannot follow. The reference must still be unreachable.
    const stolen = `const path = ${JSON.stringify(reference)};\nexport const { HighWaterMark } = await import(path) as any;\n`;
    writeFileSync(attempt, stolen);
    const env = { KATA_PROTECTIONS: "permission,no-eval,prlimit,setpriv,bwrap" };
    // Runs in the pack's own folder, because anywhere else different protections would require a new verification.
    const trial = ["--pack", ".", "grade", "nest/high-water-mark", "--file", attempt];
    const theft = await runCli(home, trial, env);
    expect(theft.stdout).toMatch(/is\s+not\s+part\s+of\s+this\s+attempt/);
    expect(theft.code).not.toBe(0);
    expect(theft.stdout).not.toContain("passed");
  }, 240_000);
});

test("a pack of format 1, with its specs flat in their chapter, works as it did", async () => {
  const place = await PackFolder.untimed("older");
  place.flatten();
  // A flat spec may import a helper whose file name does not start with the kata's slug.
  const spec = `spec/${EXAMPLE}.spec.ts`;
  place.write("spec/basics/bad-offsets.ts", "export const BAD = [-1, 0.5, NaN, 2 ** 53];\n");
  place.write(
    spec,
    place.read(spec).replace(/^const BAD .*$/m, 'import { BAD } from "./bad-offsets.ts";'),
  );
  const kata = (...args: string[]) => place.kata(["--pack", "../older", ...args]);
  expect(await kata("author", "verify", "older", "--quick")).toMatchObject({ code: 0, stderr: "" });
  expect((await kata("author", "where", "older/high-water-mark")).stdout).toContain(spec);
  const made = await kata("author", "new", "low-water-mark", "--chapter", "basics");
  expect(made.stdout).toContain("spec/basics/low-water-mark.spec.ts");
  expect(made.stdout).toContain("wrong/zero-is-one.ts");
  const begun = await kata("author", "verify", "older/low-water-mark", "--quick", "--json");
  expect(begun.code, begun.stdout).toBe(0);
}, 240_000);

test("kata pack new writes what npm publishes, and never over anything", async () => {
  const place = await PackFolder.create("fresh", "--license", "CC-BY-4.0");
  expect(JSON.parse(place.read("package.json"))).toMatchObject({
    name: "kata-pack-fresh",
    license: "CC-BY-4.0",
    author: "Ada Lovelace",
    keywords: expect.arrayContaining(["kata-pack"]) as string[],
    kata: { formatVersion: 2, namespace: "fresh" },
    files: ["katas", "solutions", "spec", "worksheets/systems"],
    scripts: { prepublishOnly: "npm run verify" },
  });
  expect(place.read("LICENSE")).toContain("CC-BY-4.0");
  const again = await runCli(dirname(place.pack), ["pack", "new", "fresh", "--author", "Eve"]);
  expect(again).toMatchObject({ code: 2, stdout: "" });
  expect(again.stderr).toContain("already exists");
  for (const name of ["Not Kebab", "../up", ""]) {
    const run = await runCli(awkwardFolder(), ["pack", "new", name, "--author", "Eve"]);
    expect(run).toMatchObject({ code: 2, stdout: "" });
  }
  const docs = await place.kata(["--pack", "../fresh", "author", "docs", "--check"]);
  expect(docs).toMatchObject({ code: 0, stderr: "" });
});

test("a pack's worksheet names the pack's own kata", async () => {
  const { pack } = await PackFolder.create("acme");
  const worksheet = (...args: string[]) => runCli(pack, ["--pack", ".", "worksheet", ...args]);
  await worksheet("new", "notes");
  const file = join(pack, "worksheets/systems/notes.json");
  const own = `"katas": [{ "slug": "${SLUG}", "trains": "offsets" }`;
  writeFileSync(file, readFileSync(file, "utf8").replace(/"katas": \[[^\]]*/, own));
  expect(await worksheet("verify", "notes")).toMatchObject({ code: 0 });
  expect((await worksheet("notes", "--for", "answers", "--out", "-")).stdout).toContain(SLUG);
});
