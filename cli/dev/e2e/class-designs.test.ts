import { expect, test } from "vitest";
import { packageVersion } from "../../../graders/katas/index.ts";
import { answerSheet } from "../../../graders/fixtures/answer-sheet.ts";
import { ClassFolder } from "./class-folder.ts";

const OURS = answerSheet();
const MARKUP = "<img src=x>";
const NO_REPLICA = OURS.replace("| URL store | kv |  | 2 | 3 |", "| URL store | kv |  | 2 | 1 |");
const GRADE = ["class", "grade", "submissions", "--designs", "url-shortener"];

test("sheets are graded in shards, with late rules, feedback and a platform's results", async () => {
  const place = new ClassFolder({
    "ada/worksheets/url-shortener.md": OURS,
    "bob.md": NO_REPLICA.replaceAll("URL store", MARKUP),
    "cy.md": `${OURS}\n## Assumptions\n\n| id | given | yours |\n|---|---|---|\n${"| peakFactor | 3 | 2 |\n".repeat(2)}`,
  });
  place.write("roster.csv", "student,submitted\nada,2026-12-19T08:00Z\nbob,\ncy,\ndi,\n");
  for (const shard of ["1", "2"])
    await place.kata([...GRADE, "--shard", `${shard}/2`, "--out", `results/${shard}`]);
  const rules = "--roster roster.csv --due 2026-12-18T23:59Z --late-penalty 10 --json".split(" ");
  const { code, stdout } = await place.kata(["class", "report", "results", ...rules]);
  const { grades, warnings, items } = JSON.parse(stdout) as Record<string, unknown[]>;
  expect(code).toBe(5);
  expect(grades).toMatchObject([
    { student: "ada", kind: "design", points: 100, pointsAfterLateRules: 90 },
    { student: "bob", kata: "designs/url-shortener", status: "failed", points: 55.2 },
    { student: "cy", status: "incomparable", pointsSoFar: 0 },
    { student: "di", status: "missing", points: 0 },
  ]);
  expect(items).toContainEqual(
    expect.objectContaining({ id: "design.machine", tried: 2, failed: 1 }),
  );
  expect(warnings).toContainEqual(
    expect.stringMatching(/^Worksheets that are the model answer.*ada/),
  );
  const rows = place.table("results/grades.csv");
  expect(rows.map((row) => row["designs/url-shortener:estimates"])).toEqual(["20", "20", "", ""]);
  for (const page of ["index.html", "feedback/bob/designs/url-shortener.html"]) {
    expect(place.read(`results/${page}`)).toContain("&lt;img src");
    expect(place.read(`results/${page}`)).not.toContain("<img");
  }

  const asAutograder = "submissions/bob.md --student student --format gradescope --out one";
  await place.kata(["class", "grade", ...asAutograder.split(" "), "--designs", "url-shortener"]);
  expect(JSON.parse(place.read("one/gradescope/results/student/results.json"))).toMatchObject({
    score: 55.2,
    tests: [
      { status: "failed", score: 55.2, max_score: 100, output: expect.stringContaining(MARKUP) },
    ],
  });
});

test.each([
  ["--katas url-shortener", "use --designs url-shortener"],
  ["--designs tally", "use --katas tally"],
  ["--designs url-shortener --set newUrl=1", "Did you mean newUrls?"],
])("%s is a usage error: %s", async (options, words) => {
  const run = await new ClassFolder().kata([
    "class",
    "grade",
    "submissions",
    ...options.split(" "),
  ]);
  expect(run.code).toBe(2);
  expect(run.stderr.replaceAll(/\s+/g, " ")).toContain(words);
});

test("an edition in a worksheet's header does not choose the rules", async () => {
  // Edition 2 passed a timeout that is too short.
  const impatient = answerSheet({}).replace("mode=insert]", "mode=insert, timeout=1ms]");
  const place = new ClassFolder({
    "ada.md": impatient.replace(/^system:/m, "edition: 2\nsystem:"),
  });
  const { grades, warnings } = JSON.parse((await place.kata([...GRADE, "--json"])).stdout);
  expect(grades).toMatchObject([{ status: "failed", kataVersion: packageVersion() }]);
  expect(warnings.join()).not.toContain("--regrade");
});

test("a dispute reaches the teacher, whose ruling on the challenge counts for that student only", async () => {
  const colliding = OURS.replace(/id=[\w-]+, mode=insert/, "id=clock, mode=overwrite");
  const place = new ClassFolder({
    "ada.md": `${colliding}\n## Challenges\n\ndispute sameKey: one clock\nhelp clicks\n`,
    "bob.md": colliding,
  });
  const grade = async (...args: string[]) =>
    JSON.parse((await place.kata([...GRADE, "--json", ...args])).stdout);
  expect((await grade()).items).toContainEqual(
    expect.objectContaining({ id: "challenge.sameKey", failed: 2 }),
  );
  expect(place.table("results/grades.csv")[0]?.["note"]).toContain("one clock");
  const command = /worksheet grade \S+ --accept challenge.sameKey --rulings rulings.json/;
  const accept = `${command.exec(place.read("results/index.html"))?.[0]} --by T`;
  const typo = await place.kata(accept.replace(".sameKey", ".sameKay").split(" "));
  expect(typo).toMatchObject({ code: 2, stderr: expect.stringContaining("challenge.sameKey") });
  expect((await place.kata(accept.replace("challenge.", "").split(" "))).code).toBe(1);
  const { grades, items } = await grade("--rulings", "rulings.json");
  expect(grades).toMatchObject([{ status: "passed" }, { status: "failed" }]);
  expect(items).toContainEqual(expect.objectContaining({ id: "challenge.sameKey", failed: 1 }));
  expect(place.read("results/index.html")).not.toMatch(command);
  expect((await place.kata(GRADE)).stderr).toContain("The last run had overrides for ada, and");
  expect((await place.kata(GRADE)).stderr).not.toContain("overrides");
});
