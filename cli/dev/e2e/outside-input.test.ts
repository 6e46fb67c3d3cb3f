import { existsSync, truncateSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ClassFolder, GRADE } from "./class-folder.ts";

const ESCAPE = "\u001B[31m";
const share = (as: string): string =>
  JSON.stringify({ schemaVersion: 1, as, sharedAt: "", grades: [] });

/** Writes a huge sparse file, which takes no space on disk. */
function writeHuge(folder: ClassFolder, path: string): void {
  folder.write(path, "");
  truncateSync(join(folder.dir, path), 600_000_000);
}

test.each([
  ["big.md", "worksheet grade big.md", 3, "1 MB"],
  ["big.json", "worksheet twitter --set-file big.json", 2, "100 KB"],
  ["worksheets/systems/big.json", "worksheet big", 4, "1 MB"],
  ["worksheets/systems/big.json", "worksheet verify big", 4, "1 MB"],
  ["big.kata.json", "group compare .", 2, "4 MiB"],
  ["big.csv", `${GRADE.join(" ")} --roster big.csv`, 2, "10 MB"],
  ["results/state/class.json", "class report results", 2, "200 MB"],
])("a huge %s: kata %s names the limit", async (path, command, code, limit) => {
  const folder = new ClassFolder();
  writeHuge(folder, path);
  expect(await folder.kata(command.split(" "))).toMatchObject({
    code,
    stderr: expect.stringContaining(`it is larger than ${limit}`),
  });
});

test("compare names a huge details file, cleans names, and needs one readable member", async () => {
  const folder = new ClassFolder();
  folder.write("ada.kata.json", "{");
  const none = await folder.kata(["group", "compare", ".", "--json"]);
  expect(none.code).toBe(2);
  expect(none.stdout).toContain('"no-shares"');

  folder.write("ada.kata.json", share(`ada${ESCAPE}`));
  writeHuge(folder, "ada.kata-details.json");
  const one = await folder.kata(["group", "compare", ".", "--json"]);
  expect(one.stderr).toBe("Left out ada.kata-details.json: it is larger than 4 MiB.\n");
  expect(JSON.parse(one.stdout).members).toEqual(["ada[31m"]);
});

test("group init fills a file that was left empty, and keeps any other", async () => {
  const folder = new ClassFolder();
  folder.write("group/README.md", "");
  folder.write("group/.gitattributes", "ours");
  await folder.kata(["group", "init", "group"]);
  expect(folder.read("group/README.md")).toContain("kata group share");
  expect(folder.read("group/.gitattributes")).toBe("ours");
});

test("a class: a note for a large attempt, no escapes in tables, and damaged state is named", async () => {
  const folder = new ClassFolder({ "ann/tally.ts": " ".repeat(600_000) });
  folder.write("roster.csv", `student,name\nann,Ann${ESCAPE}\nbob${ESCAPE},Bob\n`);
  await folder.grade("--roster", "roster.csv", "--no-verify");
  expect(folder.table("results/grades.csv")).toMatchObject([
    { name: "Ann [31m", status: "refused", note: "tally.ts is larger than 500 KB." },
    { student: "bob [31m", status: "missing" },
  ]);

  for (const damaged of ["", '{"formatVersion":']) {
    folder.write("other/state/class.json", damaged);
    for (const run of [
      await folder.grade("--fresh-seed", "1", "--out", "other"),
      await folder.kata(["class", "report", "results", "--out", "other"]),
    ]) {
      expect(run.code).toBe(2);
      expect(run.stderr).toContain("state/class.json is damaged");
    }
    expect(existsSync(join(folder.dir, "other/grades.csv"))).toBe(false);
  }
});
