import { join } from "node:path";
import { expect, test, vi } from "vitest";
import { modulesIn } from "../../../../graders/katas/catalog/paths.ts";
import { PACKAGE_ROOT } from "../../../../graders/files/package-root.ts";
import { staticCheck } from "../../../../graders/katas/grading/run/static-check.ts";
// The static check's own tests run again here, with the browser's parser.
import "../../../../graders/katas/grading/run/static-check.test.ts";
import "../../../../graders/katas/grading/run/static/imports.test.ts";

vi.mock(
  "../../../../graders/katas/grading/run/static/parse-module.ts",
  () => import("./parse-module.ts"),
);

test("the browser's parser finds nothing to deny in any honest style", async () => {
  const styles = modulesIn(join(PACKAGE_ROOT, "graders/fixtures/attempts/honest"));
  expect(styles.length).toBeGreaterThan(45);
  expect((await Promise.all(styles.map((file) => staticCheck(file)))).flat()).toEqual([]);
});
