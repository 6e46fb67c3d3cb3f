import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { loadKata } from "../../../graders/katas/catalog/catalog.ts";
import { Candidate } from "./candidate.ts";
import { runCli } from "./run-cli.ts";

test.each(["hint", "show", "review", "review --solution", "practice hunt", "practice repair"])(
  "kata %s finds the only attempt",
  async (command) => {
    const user = new Candidate();
    await user.kata("start", "bloom-filter");
    expect(await user.kata(...command.split(" "))).toMatch(
      /^Using bloom-filter, your only attempt/,
    );
  },
);

test("kata grade takes the path of an attempt or of a worksheet", async () => {
  const user = new Candidate();
  await user.kata("start", "bloom-filter");
  await user.kata("worksheet", "twitter");
  const attempt = await user.kata(
    "grade",
    "attempts/bloom-filter/bloom-filter.ts",
    "--only",
    "bad-input",
  );
  expect(attempt).toMatch(/^bloom-filter: attempts.bloom-filter.bloom-filter\.ts/);
  expect(await user.kata("grade", "worksheets/twitter.md")).toContain("No design yet");
});

test("among several attempts, none is given up on a guess", async () => {
  const user = new Candidate();
  for (const slug of ["bloom-filter", "lru-cache"]) await user.kata("start", slug);
  expect(await user.kata("review", "--give-up")).toContain("you have several attempts");
  expect(user.read(".kata/history.ndjson")).not.toContain("gave-up");
});

test("a solution that is copied into an attempt has the stub's types, of later levels too", async () => {
  const slug = "url-shortener-service";
  const user = new Candidate();
  await user.kata("start", slug);
  const solution = readFileSync(loadKata({ root: PACKAGE_ROOT }, slug).paths.reference, "utf8");
  user.write(`attempts/${slug}/${slug}.ts`, `${solution}\nconst wrong: Service = 1;\n`);
  const { stdout } = await runCli(user.dir, ["grade"]);
  expect(stdout).toMatch(/not assignable to type 'Service'[^]* 1 type error/);
});
