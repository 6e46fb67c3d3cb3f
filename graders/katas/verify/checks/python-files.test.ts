import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import { findKatas, loadKataAt } from "../../catalog/catalog.ts";
import { hasPythonPort } from "../../catalog/python-paths.ts";
import { pythonFiles } from "./python-files.ts";

test("every kata that offers Python has a solution, tests, mistakes and a current statement", () => {
  const katas = findKatas(PACKAGE_ROOT)
    .map((place) => loadKataAt(PACKAGE_ROOT, place))
    .filter(({ paths }) => hasPythonPort(paths));
  expect(katas.length).toBeGreaterThan(0);
  const findings = katas.flatMap((kata) => pythonFiles.find(kata, PACKAGE_ROOT));
  expect(findings.map(({ file, line, message }) => `${file}:${line} ${message}`)).toEqual([]);
});
