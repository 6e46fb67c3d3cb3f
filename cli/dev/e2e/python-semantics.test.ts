import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { folderWith } from "../../../graders/fixtures/folder-with.ts";
import type { GradeReport } from "../../../graders/model/grade-report.ts";
import { runCli } from "./run-cli.ts";

/** Grades one property of our solution, after these replacements. */
async function grade(
  place: string,
  property: string,
  edits: Record<string, string>,
  ...flags: string[]
) {
  let source = readFileSync(join(PACKAGE_ROOT, "solutions", place, "solution.py"), "utf8");
  for (const [old, fresh] of Object.entries(edits)) {
    expect(source).toContain(old);
    source = source.replace(old, fresh);
  }
  const cwd = folderWith({ "mine.py": `${source}\nimport itertools, sys\n` });
  const options = ["--file", "mine.py", "--only", property, ...flags];
  return (await runCli(cwd, ["grade", place.split("/")[1]!, ...options])).stdout;
}

async function judge(place: string, property: string, edits: Record<string, string>) {
  const stdout = await grade(place, property, edits, "--json");
  return (JSON.parse(stdout) as GradeReport).properties.find(({ id }) => id === property);
}

test.each([
  [
    "partitioning/consistent-hashing",
    "matches-oracle",
    { "return list(met)": "key.split(',', count)\n        return list(met)" },
    "32-bit",
  ],
  [
    "resilience/retry-backoff",
    "attempt-count",
    { "isinstance(result, Awaitable)": "asyncio.iscoroutine(result)" },
    "passes if every callback returns a coroutine",
  ],
])(
  "the report of %s names a cause that the input does not show",
  async (place, id, edits, note) => {
    expect((await judge(place, id, edits))?.failure?.note).toContain(note);
  },
);

test("a failed act names a coroutine that was never awaited", async () => {
  const edits = { "if await self._infra.db.write(": "if self._infra.db.write(" };
  const report = await grade("systems/url-shortener-service", "steady", edits);
  expect(report).toMatch(/Note +In line \d+, a coroutine was never awaited/);
});
