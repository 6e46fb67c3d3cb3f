import { expect, test } from "vitest";
import { loadKata } from "../katas/catalog/catalog.ts";
import { folderWith } from "../fixtures/folder-with.ts";
import { PACKAGE_ROOT } from "../files/package-root.ts";
import { SOUND, TOYS } from "../fixtures/toys.ts";
import { readSubmissions } from "./intake/read-submissions.ts";
import { planClass } from "./plan-class.ts";

const tally = loadKata({ root: TOYS }, "tally");

test("400 students with two distinct files need two grades, whose keys depend on the seed", async () => {
  const files = Array.from(
    { length: 400 },
    (_, i) => [`s${i}/tally.ts`, `${SOUND}// ${i % 2}`] as const,
  );
  const dir = folderWith(Object.fromEntries(files));
  const { submissions } = await readSubmissions(dir, ".", [tally]);
  const [one, other] = [1, 2].map((seed) => planClass([tally], submissions, seed));
  expect(one?.students).toHaveLength(400);
  expect(one?.tasks).toHaveLength(2);
  expect(one?.similar.length).toBeLessThanOrEqual(4 * 400);
  expect(other?.tasks[0]?.key).not.toBe(one?.tasks[0]?.key);
});

test("new Python tests have the Python files graded again, and no others", async () => {
  const kata = loadKata({ root: PACKAGE_ROOT }, "round-robin");
  const dir = folderWith({ "ana/round-robin.ts": "// Ana", "ben/round_robin.py": "# Ben" });
  const { submissions } = await readSubmissions(dir, ".", [kata]);
  const kataDir = folderWith({
    "python/interface.json": '{ "specVersion": 99 }',
    "python/stub.py": "",
  });
  const [before, after] = [kata, { ...kata, paths: { ...kata.paths, kataDir } }].map((it) =>
    planClass([it], submissions, 1).tasks.map(({ key }) => key),
  );
  expect(before?.map((key, at) => key === after?.[at])).toEqual([true, false]);
});
