import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { findKatas } from "./catalog.ts";
import { kataPaths } from "./paths.ts";
import { offersPython, pythonPaths } from "./python-paths.ts";
import { REWORDINGS } from "./python-rules.ts";
import { resolveCitations, sharedRules } from "./shared-rules.ts";

test("every rewording still finds its text in the shared rules", () => {
  const rules = [...sharedRules().values()].join("\n");
  expect(REWORDINGS.filter(([text]) => !rules.includes(text))).toEqual([]);
});

test("the shared rules that Python statements cite have no JavaScript in them", () => {
  const cited = findKatas(PACKAGE_ROOT)
    .map(({ chapter, slug }) => kataPaths(PACKAGE_ROOT, chapter, slug))
    .filter(offersPython)
    .flatMap((paths) => resolveCitations(readFileSync(pythonPaths(paths).statement, "utf8")).cited)
    .join("\n");
  expect(cited).toContain("`create_service(infra)`");
  expect(cited.match(/undefined|null|RangeError|promise|reject|\{|\b[a-z]+[A-Z]/g)).toBeNull();
});
