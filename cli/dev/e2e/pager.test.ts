import { spawnSync } from "node:child_process";
import { describe, expect, test } from "vitest";
import { HAS_TERMINAL } from "./live-cli.ts";
import { awkwardFolder, MAIN } from "./run-cli.ts";

describe.runIf(HAS_TERMINAL)("a long text in a terminal", () => {
  const show = '"$NODE" "$MAIN" show glossary';

  test.each([
    [show, true],
    [`${show} | cat`, false],
  ])("from %s goes to the pager: %s", (command, isPaged) => {
    const env = {
      PATH: process.env["PATH"],
      NODE: process.execPath,
      MAIN,
      TERM: "xterm",
      PAGER: "sed s/^/PAGED:/",
    };
    const args = ["-qfec", `stty cols 80 rows 24; ${command}`, "/dev/null"];
    const { stdout } = spawnSync("script", args, { cwd: awkwardFolder(), env, encoding: "utf8" });
    expect(stdout).toMatch(/idempoten/i);
    expect(stdout.includes("PAGED:")).toBe(isPaged);
  });
});
