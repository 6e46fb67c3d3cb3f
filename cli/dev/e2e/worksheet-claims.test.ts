import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { awkwardFolder, runCli } from "./run-cli.ts";

const dir = awkwardFolder();
const ODD = "GET /v1/discover?words=";
const EXAMPLE = readFileSync(join(PACKAGE_ROOT, "templates/worksheets/example.md"), "utf8");
const SHEET = EXAMPLE.replace(/GET \/v1\/search.*/, ODD);
const LINE = SHEET.split("\n").indexOf(ODD) + 1;
const CLAIM = ["--accept", `api.search=${LINE}`, "--by", "Ada"];

async function grade(name: string, text: string, ...options: string[]) {
  writeFileSync(join(dir, name), text);
  return runCli(dir, ["worksheet", "grade", name, ...options]);
}
const json = async (name: string, text: string, ...options: string[]) =>
  JSON.parse((await grade(name, text, ...options, "--json")).stdout);

test("the report says what was looked for, how to name its line, and how to claim it", async () => {
  const { stdout } = await grade("a.md", SHEET, "--all");
  expect(stdout).toContain("// search: the operation is");
  const denied = await grade(
    "a.md",
    SHEET.replace(ODD, `${ODD}\n// search: the operation is not GET /v1/discover`),
    "--reveal",
  );
  expect(denied.stdout).toContain("looked for one like GET /v1/search?q=");
  expect(denied.stdout).toContain(`line ${LINE}: "${ODD}" gets no points of its own`);
  expect(denied.stdout).toContain("--accept api.search=<line>");
});

test("a claim has numbers of its own, follows its line, and lapses when the text changes", async () => {
  const before = await json("b.md", SHEET);
  const claimed = await json("b.md", SHEET, ...CLAIM);
  expect(before.claimed).toBeNull();
  expect(claimed.api.points).toBe(before.api.points);
  // One of five operations, which share 10 points.
  expect(claimed.claimed.points).toBeCloseTo(before.total.points + 2);

  const moved = await grade("b.md", SHEET.replace(ODD, `\n\n  ${ODD}`), "--all");
  expect(moved.stdout).toMatch(/^With disputes +[\d.]+\/100/m);
  expect(moved.stdout).toContain(`line ${LINE + 2} api.search: "${ODD}"`);

  const changed = await grade("b.md", SHEET.replace(ODD, "GET /v1/health"), "--all");
  expect(changed.stdout).not.toContain("With disputes");
  expect(changed.stdout).toContain("The override no longer applies");
});

test("a claim keeps its reason", async () => {
  await grade("reason.md", SHEET, "--accept", `api.search=${LINE}: words=cats: a search`);
  expect((await grade("reason.md", SHEET, "--all")).stdout).toContain("words=cats: a search");
});

test("claims do not change the exit code", async () => {
  const { total } = await json("c.md", SHEET);
  const threshold = String(Math.ceil(total.points + 0.1));
  const run = await grade("c.md", SHEET, ...CLAIM, "--threshold", threshold, "--json");
  expect(JSON.parse(run.stdout)).toMatchObject({ reached: false, claimed: { reached: true } });
  expect(run.code).toBe(1);
});

test("a coach's file holds for every sheet with that line, and has the last word", async () => {
  await grade("ada.md", SHEET, ...CLAIM, "--rulings", "group.json");
  const group = ["--rulings", "group.json"];
  expect(
    (await json("bob.md", `${SHEET.replace("## API", "\n## API")}`, ...group)).claimed,
  ).not.toBeNull();
  expect((await json("eve.md", SHEET.replace(ODD, "GET /v1/health"), ...group)).claimed).toBeNull();

  const own = await json("bob.md", SHEET, ...CLAIM);
  const rejected = await json(
    "bob.md",
    SHEET,
    ...group,
    "--reject",
    `api.search=${LINE}`,
    "--by",
    "Coach",
  );
  expect([own.claimed.reached, rejected.claimed.reached]).toEqual([true, false]);
});

test.each([
  [["--accept", "api.search"], "name a line with text in that part"],
  [["--accept", "api.search=3"], "name a line with text in that part"],
  [["--accept", "api.serch=96"], "api.search"],
  [["--accept", "estimates.celebrityFanoutTime=69"], "nothing is written"],
  [["--rulings", "nothing.json"], "there is no such file"],
])("%j is refused", async (options, said) => {
  const run = await grade("d.md", SHEET, ...options, "--by", "Ada");
  expect(run).toMatchObject({ code: 2, stdout: "" });
  expect(run.stderr.replace(/\s+/g, " ")).toContain(said);
});

test("the page offers a tick for what was missed, and keeps the sheet's text as text", async () => {
  const missing = `${ODD}\n// search: the operation is not GET /v1/discover\nPUT /<script>x</script>`;
  await grade("e.md", SHEET.replace(ODD, missing), "--html", "e.html");
  const page = readFileSync(join(dir, "e.html"), "utf8");
  expect(page).toContain('data-id="api.search" data-gain="2"');
  expect(page).not.toContain('data-id="api.follow"');
  expect(page).not.toContain("<script>x");
});

test("a dispute of a passed challenge is told that the challenge passes", async () => {
  const run = await grade("g.md", EXAMPLE, "--accept", "challenge.serverDies");
  expect(run.code).toBe(2);
  expect(run.stderr.replace(/\s+/g, " ")).toContain("that challenge passes");
});

test("a missed gate can be claimed, which leaves the exit code as it is", async () => {
  const sheet = EXAMPLE.replace(/2 +\| primary \+ 2 replicas/, "6 | 1");
  const line = sheet.split("\n").findIndex((text) => text.startsWith("| Follows DB")) + 1;
  const run = await grade(
    "f.md",
    sheet,
    "--accept",
    `design.machine=${line}`,
    "--by",
    "Ada",
    "--json",
  );
  expect(run.code).toBe(1);
  expect(JSON.parse(run.stdout)).toMatchObject({
    design: { missedGates: ["machine"] },
    reached: false,
    claimed: { reached: true },
  });
  expect((await grade("f.md", sheet)).stdout).toContain(
    `line ${line} design.machine: "| Follows DB`,
  );
});
