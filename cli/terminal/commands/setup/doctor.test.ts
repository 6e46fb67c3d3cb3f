import { expect, test } from "vitest";
import { awkwardFolder, spawnCli } from "../../../dev/e2e/run-cli.ts";
import { verdict } from "./doctor-command.ts";
import { checkLoad } from "./diagnose.ts";

test.each([
  ["the compiler", "@typescript/typescript-", "the type check did not run"],
  ["the bundler", "@rolldown/binding-", "Cannot find native binding"],
])("without %s for this system, doctor does not say that you can grade", async (_, name, why) => {
  const hide = `import Module from "node:module";
    const resolve = Module._resolveFilename;
    Module._resolveFilename = (request, ...rest) =>
      resolve(request.replace(${JSON.stringify(name)}, "missing-"), ...rest);`;
  const env = { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(hide)}` };
  const { code, stdout } = await spawnCli(awkwardFolder(), ["doctor"], env);
  expect(code).toBe(2);
  expect(stdout.replace(/\s+/g, " ")).toContain(why);
  expect(stdout).toContain("Grading cannot work yet");
});

test("a trial grade without a verdict confirms nothing", () => {
  expect(verdict([{ id: "grade", state: "warning", text: "" }])).toContain("not be confirmed");
});

test("without a load average, as on Windows, the machine is not called quiet", () => {
  expect(checkLoad(8, undefined).text).toBe("8 cores");
});
