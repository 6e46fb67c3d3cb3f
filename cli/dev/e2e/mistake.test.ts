import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { EXAMPLE, PackFolder } from "./pack-folder.ts";

const SLUG = "high-water-mark";
const PAGE = `solutions/${EXAMPLE}/MISTAKES.md`;
const SOLUTION = `solutions/${EXAMPLE}/solution.ts`;
let place: PackFolder;
beforeEach(async () => {
  place = await PackFolder.create("acme");
});

const kata = (...args: string[]) => place.asCollection(args);
const add = (source: string, ...args: string[]) => {
  place.write("stuck.ts", source);
  return kata("author", "mistake", SLUG, "stuck.ts", "--bug", "Never moves", ...args);
};

test("a broken copy becomes the shortest entry, and comes back as a module that fails", async () => {
  const before = place.read(PAGE);
  const added = await add(place.read(SOLUTION).replace("    this.#highest = offset;\n", ""));
  expect(added).toMatchObject({ code: 0, stderr: "" });
  expect(place.read(PAGE).replace(before, "")).toMatch(
    /^\n## stuck\n\nNever moves\. Caught by `is-the-highest`.*\n\n```diff solution.ts\n- {4}this.#highest = offset;\n```\n$/,
  );
  const out = ["author", "mistake", SLUG, "stuck", "--out", "debug/back.ts"];
  expect(await kata(...out)).toMatchObject({ code: 0 });
  const graded = await kata("grade", SLUG, "--file", "debug/back.ts");
  expect(graded.code).toBe(1);
  expect(graded.stdout).toContain("✗ is-the-highest");
  expect((await kata(...out)).stderr).toContain("it already exists");
});

test.each([
  ["a hole in the spec", "return true", "return offset !== 123_456_789", []],
  ["it cannot run", "return true", "return 1", []],
  ["the same as solution.ts", "", "", []],
  ["use --replace", "return true", "return false", ["--id", "no-validation"]],
])("what is refused leaves the page as it is: %s", async (words, from, to, args) => {
  const before = place.read(PAGE);
  const { code, stderr } = await add(place.read(SOLUTION).replace(from, to), ...args);
  expect(code).toBe(1);
  expect(stderr).toContain(words);
  expect(place.read(PAGE)).toBe(before);
});

test("after a rewrite, verify names the hunks, and --rebase carries over what it can", async () => {
  const harmless = "-    return true;\n+    return !false;";
  const entry = `\n## harmless\n\nIs right. Caught by \`is-the-highest\`.\n\n\`\`\`diff solution.ts\n${harmless}\n\`\`\`\n`;
  place.write(PAGE, place.read(PAGE) + entry);
  const author = ["-c", "user.name=Ada", "-c", "user.email=ada@example.com"];
  for (const args of [
    ["init"],
    ["add", "."],
    [...author, "commit", "--no-gpg-sign", "-m", "first"],
  ]) {
    execFileSync("git", args, { cwd: place.pack, stdio: "pipe" });
  }
  place.write(SOLUTION, place.read(SOLUTION).replaceAll("offset", "position"));
  const refused = await kata("author", "verify", SLUG, "--json");
  expect(refused.code).toBe(1);
  expect(refused.stdout).toMatch(/equal-rises: in solution.ts, hunk 1 no longer fits; .* line \d+/);

  const { code, stdout } = await kata("author", "mistake", SLUG, "--rebase", "--json");
  expect(code).toBe(1);
  expect(JSON.parse(stdout)).toMatchObject({
    rewritten: expect.arrayContaining([{ id: "equal-rises", base: "solution.ts" }]),
    left: [{ id: "harmless", why: "it is no longer caught by is-the-highest" }],
  });
  place.edit(PAGE, entry, "");
  expect(await kata("author", "verify", SLUG, "--quick")).toMatchObject({ code: 0 });
});

test.each([
  ["edits-fit", "## equal-rises", "## ../../../up"],
  ["edits-fit", "## keeps-all", "## equal-rises"],
  ["edits-fit", "diff solution.ts", "diff ../../../package.json"],
  ["types", "\n+", "\n+this.missing();\n+"],
  ["forbidden-apis", "\n+", "\n+process.exit();\n+"],
])("%s of a pack points to the entry: %j as %j", async (check, from, to) => {
  place.edit(PAGE, from, to);
  const { stdout } = await place.kata(["--pack", "../acme", "author", "verify", "acme", "--json"]);
  const [{ findings, properties }] = JSON.parse(stdout).results;
  // The reference still runs, since a broken mistake does not affect students. Only forbidden code stops all runs.
  expect(properties.length > 0).toBe(check !== "forbidden-apis");
  expect(findings).toMatchObject([{ check, file: join(place.pack, PAGE) }]);
  expect(place.read(PAGE).split("\n")[findings[0].line - 1]).toMatch(/^## /);
});

test("a module that only costs too much can be a base, if it holds every property", async () => {
  const costly = `solutions/${EXAMPLE}/wrong/costly.ts`;
  const code = place.read(SOLUTION).replace("../", "../../").replace("return true", "return false");
  place.write(costly, `/**\n * @bug Is slow.\n * @killedBy budget:advance\n */\n${code}`);
  place.edit(PAGE, "diff solution.ts", "diff wrong/costly.ts");
  const { stdout } = await kata("author", "verify", SLUG, "--quick", "--json");
  const [{ findings }] = JSON.parse(stdout).results;
  expect(findings[0]).toMatchObject({ check: "alternatives-pass", about: "wrong/costly" });
});
