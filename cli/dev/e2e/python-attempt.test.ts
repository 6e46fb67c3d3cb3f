import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { awkwardFolder, runCli } from "./run-cli.ts";
import { testWorkspace } from "./test-workspace.ts";

const ATTEMPT = "attempts/lru-cache/lru_cache.py";

test("a Python attempt is started, tested, graded, hinted at and reviewed", async () => {
  const cwd = awkwardFolder();
  const kata = (line: string) => runCli(cwd, line.split(" "));
  expect((await kata("start lru-cache --language python")).stdout).toContain("lru_cache.py");
  expect((await kata("show")).stdout).toContain("ValueError");
  expect(await kata("test")).toMatchObject({
    code: 1,
    stdout: expect.stringContaining("NotImplementedError"),
  });
  expect((await kata("hint")).stdout).toContain("Hint 1 of");
  expect((await kata("debug")).stderr).toContain("works only in TypeScript");

  copyFileSync(join(PACKAGE_ROOT, "solutions/caching/lru-cache/solution.py"), join(cwd, ATTEMPT));
  expect(await kata("test")).toMatchObject({ code: 0 });
  expect(await kata("grade --no-budget --runs 5")).toMatchObject({ code: 0 });
  expect((await kata("history lru-cache")).stdout).toContain("in Python");
  expect((await kata("review --give-up --solution")).stdout).toContain("def peek(self");
  const { stdout: mistakes } = await kata("review --mistakes");
  expect(mistakes).toContain("self.");
  expect(mistakes).not.toContain("this.#");
});

test("the app and the terminal share the choice of language, and a switch keeps the work", async () => {
  const cwd = awkwardFolder();
  const kata = (line: string) => runCli(cwd, line.split(" "));
  const { katas } = testWorkspace(cwd);
  await katas.preferLanguage({ language: "python" });
  await kata("start lru-cache");
  expect(await katas.read({ slug: "lru-cache" })).toMatchObject({
    language: "python",
    files: [ATTEMPT],
  });

  const saysSo = expect.stringContaining("lfu-cache is TypeScript only.");
  expect(await kata("start lfu-cache --language python")).toMatchObject({
    code: 2,
    stderr: saysSo,
  });
  expect(await kata("start lfu-cache")).toMatchObject({ code: 0, stdout: saysSo });
  expect((await kata("mock")).stdout).toMatch(/Edit: .*\.py/);

  writeFileSync(join(cwd, ATTEMPT), "# Mine");
  await kata("start lru-cache --language typescript");
  expect(readFileSync(join(cwd, "attempts/lru-cache.1/lru_cache.py"), "utf8")).toBe("# Mine");
  expect(await katas.read({ slug: "quorum-store" })).toMatchObject({ language: "typescript" });
});
