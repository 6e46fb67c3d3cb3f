import { expect, test } from "vitest";
import { awkwardFolder, runCli } from "./run-cli.ts";
import { loadSystem } from "../../../graders/designs/authoring/open/load-system.ts";
import { checkSensitivity } from "../../../graders/designs/authoring/verify/check-sensitivity.ts";
import { findSystems } from "../../../graders/designs/task/find-systems.ts";
import { folderOf } from "../../../graders/designs/task/read-definition-file.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { FORMATS } from "../../../graders/worksheets/verify-definition.ts";

// This is the proof of our systems. The limit only ends a hang.
test("at least 30 systems have no findings, and 12 wrong worksheets each", async () => {
  expect(await runCli(awkwardFolder(), ["worksheet", "verify"])).toEqual({
    code: 0,
    stdout: expect.stringMatching(/^(✓ \S+ +\d+ estimates, (1[2-9]|[2-9]\d) wrong .*\n){30,}$/),
    stderr: "",
  });
}, 600_000);

// In an older edition, an unmet claim is only a remark, so this test allows no remark either.
test.for([...findSystems(PACKAGE_ROOT)])(
  "the designs of %s pass and fail as they state in edition 3 too",
  async ([slug, file]) => {
    const system = loadSystem(PACKAGE_ROOT, slug);
    const older = { ...system, design: { ...system.design!, edition: 3 } };
    expect((await checkSensitivity(older, folderOf(file), FORMATS)).problems).toEqual([]);
  },
);
