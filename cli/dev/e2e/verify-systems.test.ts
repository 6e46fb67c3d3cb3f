import { expect, test } from "vitest";
import { awkwardFolder, runCli } from "./run-cli.ts";

// This is the proof of our systems. The limit only ends a hang.
test("at least 30 systems have no findings, and 12 wrong worksheets each", async () => {
  expect(await runCli(awkwardFolder(), ["worksheet", "verify"])).toEqual({
    code: 0,
    stdout: expect.stringMatching(/^(✓ \S+ +\d+ estimates, (1[2-9]|[2-9]\d) wrong .*\n){30,}$/),
    stderr: "",
  });
}, 600_000);
