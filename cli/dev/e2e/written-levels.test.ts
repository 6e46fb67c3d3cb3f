import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { Candidate } from "./candidate.ts";

/** Our solution, with some exports hidden. */
function solutionWithout(kata: string, names: readonly string[]): string {
  return readFileSync(join(PACKAGE_ROOT, "solutions", kata, "solution.ts"), "utf8")
    .replace(/"[./]+\/katas\/[^"]+"/, '"./stub.ts"')
    .replaceAll(new RegExp(`^export (?=\\w+ (?:${names.join("|")})\\b)`, "gm"), "");
}

test.each([
  ["caching/cache-admission", "AdmissionPolicy", 1, "exact-plan"],
  ["apis/websocket-frames", "MessageReader", 2, "rfc-examples"],
])("%s without %s is graded on the other levels", async (kata, name, level, graded) => {
  const user = new Candidate();
  const slug = kata.split("/")[1] ?? "";
  user.write("old.ts", solutionWithout(kata, [name]));
  expect(await user.json("grade", slug, "--file", "old.ts")).toMatchObject({
    verdict: "passed",
    solved: false,
    budgets: [],
    properties: expect.arrayContaining([expect.objectContaining({ id: graded, outcome: "held" })]),
    unwrittenLevels: [{ level, adds: [name] }],
  });
});
