import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import { filesUnder } from "../../../graders/files/files-under.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";

const GUIDE = readFileSync(join(PACKAGE_ROOT, "CONTRIBUTING.md"), "utf8");
const RECIPE = /\*\*Add a rule\.\*\*[^]*?(?=\n\*\*)/.exec(GUIDE)![0];
/** Each block of code begins with the name of its file. */
const FILES = [...RECIPE.matchAll(/```ts\s+\/\/ (\S+)\n([^]*?)```/g)].map(([, file, code]) => ({
  file: `graders/designs/${file}`,
  code: code!,
}));

/** Grades our answer with `timeout=none` on a call, and asks the other areas about the finding. */
const PROBE = `
  import { writeFileSync } from "node:fs";
  import { test } from "vitest";
  import { gradeWorksheet, renderMarkdown } from "./graders/worksheets/index.ts";
  import { createVariant, loadSystem, parseWorksheet, statementOf } from "./graders/designs/index.ts";
  import { weakPoints } from "./graders/rounds/design/probes/weak-points.ts";
  import { RULE_MESSAGES } from "./graders/designs/rules/look-up.ts";
  import { notationOf } from "./graders/designs/render/notation.ts";
  import { skillOfFault } from "./graders/study/skills/first-designs/check-skills.ts";

  const system = loadSystem(".", "distributed-cache");
  const variant = createVariant(system);
  const render = (audience) => renderMarkdown({ variant, audience, prefix: "decimal", hints: false, katas: [] });
  const withoutTimeout = (sheet) => sheet.replace(/(Database: call)(?: \\[.*?\\])?/, "$1 [timeout=none]");
  const options = { threshold: 60 };
  const report = gradeWorksheet(system, parseWorksheet(withoutTimeout(render("answers"))), options);
  const [{ check, fault }] = weakPoints(report);
  test("probe", () => writeFileSync("probe.json", JSON.stringify({
    isStated: notationOf().includes("- Every call to a provider needs a timeout."),
    passes: report.reached,
    hasHeadline: RULE_MESSAGES[fault.rule].headline !== undefined,
    asked: statementOf(fault),
    skill: skillOfFault(system.design, check.id, fault),
  })));
`;

let copy: string;

beforeAll(() => {
  copy = mkdtempSync(join(tmpdir(), "rule-recipe-"));
  for (const name of ["graders", "package.json", "tsconfig.json"])
    cpSync(join(PACKAGE_ROOT, name), join(copy, name), { recursive: true });
  // Only the recipe's files are checked here: `npm run types` checks what they import.
  for (const file of filesUnder(join(copy, "graders")).filter((it) => it.endsWith(".ts")))
    writeFileSync(file, `// @ts-nocheck\n${readFileSync(file, "utf8")}`);
  for (const name of ["node_modules", "templates"])
    symlinkSync(join(PACKAGE_ROOT, name), join(copy, name), "junction");

  for (const { file, code } of FILES) writeFileSync(join(copy, file), code);
  const [{ file, code }] = FILES as [(typeof FILES)[number]];
  const [, name] = /export const (\w+)/.exec(code)!;
  const list = join(copy, "graders/designs", /Import it in `(.+?)`/.exec(RECIPE)![1]!);
  const listed = readFileSync(list, "utf8").replace("] as const", `${name}] as const`);
  const path = file.replace("graders/designs/rules", ".");
  writeFileSync(list, `import { ${name} } from "${path}";\n${listed}`);
});

afterAll(() => rmSync(copy, { recursive: true, force: true }));

function node(...args: string[]) {
  const env = { ...process.env, NO_COLOR: "1" };
  const { status, stdout, stderr } = spawnSync(process.execPath, args, {
    cwd: copy,
    env,
    encoding: "utf8",
  });
  expect(status, stdout + stderr).toBe(0);
  return stdout;
}

test("the recipe's rule and test have no type errors", () => {
  const config = { extends: "./tsconfig.json", include: FILES.map(({ file }) => file) };
  writeFileSync(join(copy, "tsconfig.recipe.json"), JSON.stringify(config));
  expect(
    node("node_modules/typescript/bin/tsc", "--checkers", "1", "-p", "tsconfig.recipe.json"),
  ).toBe("");
});

test("the recipe's test passes, and its rule fails a design, and is known to the interviewer and progress", () => {
  // Both files share a process, which imports the engine once and without Vite.
  const loader = pathToFileURL(join(PACKAGE_ROOT, "cli/dev/e2e/load-typescript.mjs")).href;
  const config = {
    include: ["**/capacity/timeouts.rule.test.ts", "probe.test.mjs"],
    isolate: false,
    maxWorkers: 1,
    experimental: { viteModuleRunner: false, nodeLoader: false },
    execArgv: [`--import=${loader}`, "--experimental-vm-modules"],
    testTimeout: 60_000,
  };
  writeFileSync(
    join(copy, "vitest.config.mjs"),
    `export default ${JSON.stringify({ test: config })}`,
  );
  writeFileSync(join(copy, "probe.test.mjs"), PROBE);
  expect(node("node_modules/vitest/vitest.mjs", "run")).toMatch(/Tests +3 passed/);
  expect(JSON.parse(readFileSync(join(copy, "probe.json"), "utf8"))).toEqual({
    isStated: true,
    passes: false,
    hasHeadline: true,
    asked: "Nothing limits the wait for Database.",
    skill: "retries",
  });
});
