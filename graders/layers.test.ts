import { readFileSync } from "node:fs";
import { posix, relative, sep } from "node:path";
import { parseSync } from "rolldown/utils";
import { expect, test } from "vitest";
import { filesUnder, PACKAGE_ROOT } from "./catalog/paths.ts";

const engine = (...layers: string[]) => layers.map((layer) => `graders/${layer}/*`).join(" ");
const BELOW_RUN = `node:* ${engine("model", "kit", "harness", "catalog", "judge")}`;
const CLI = "cli/* node:* graders/index.ts graders/worksheet/*";
const STUB = "type:katas/OWN/stub.ts";

/**
 * Who may import what, besides the files of its own row. The first row that matches a file counts.
 * `type:` allows types only, and OWN is the `<chapter>/<slug>` of the importing file.
 */
const MAY_IMPORT = {
  "katas/OWN/stub.ts": "type:kata/kit",
  "katas/OWN/examples.test.ts": "katas/OWN/stub.ts kata/kit kata/harness vitest",
  "solutions/OWN/*": `${STUB} kata/kit`,
  "spec/OWN/*": `${STUB} kata/kit kata/harness kata/harness/* fast-check`,
  "graders/*.test.ts":
    "graders/* node:* vitest vitest/* fast-check prettier rolldown/utils @mermaid-js/*",
  "graders/model/*": "zod",
  "graders/kit/*": "",
  "graders/judge/*": engine("model", "kit"),
  "graders/catalog/*": `${engine("model")} node:* fastest-levenshtein rolldown/utils`,
  "graders/mistakes/*": `${engine("model", "catalog")} node:* fastest-levenshtein diff`,
  "graders/harness/sink.ts": `${engine("model")} node:console node:fs node:stream`,
  "graders/harness/*": `${engine("model", "kit")} vitest fast-check`,
  "graders/run/spec-worker.ts": "graders/run/work-clock.ts vitest fast-check",
  "graders/run/*": `${BELOW_RUN} type:vitest vitest/node vite tinybench rolldown rolldown/utils`,
  "graders/local/*": `${BELOW_RUN} graders/run/served-modules.ts vitest type:vitest/config`,
  "graders/grade/*": `${BELOW_RUN} ${engine("run")} zod`,
  "graders/verify/*": `${BELOW_RUN} ${engine("run", "grade", "mistakes")} @stryker-mutator/*`,
  "graders/worksheet/*": `${engine("model", "catalog")} node:* handlebars zod
    yaml jsonc-parser type:graphql graphql/language/parser.js`,
  "graders/cards/*": `${engine("model", "catalog")} node:* yaml zod`,
  "graders/index.ts": `${engine("model", "catalog", "judge", "mistakes", "grade", "local", "verify", "cards")}
    graders/run/can-load-grader.ts graders/run/measure-budgets.ts
    graders/run/protections.ts graders/run/warm-spec.ts graders/run/worker-user.ts`,
  "cli/*.test.ts": `${CLI} vitest fast-check axe-core prettier csv-parse/sync yaml yazl`,
  "cli/bundle-cli.ts": "node:* rolldown",
  "cli/worksheet/page/bundle-drawing.ts": `${CLI} rolldown`,
  "cli/bench/*": `${CLI} ${engine("kit", "harness")} fast-check rolldown`,
  "cli/*": `${CLI} commander handlebars marked marked-terminal @clack/prompts zod chokidar
    d3-scale d3-shape ts-fsrs csv-parse/sync yaml yauzl yazl`,
};

test("every file imports only what its layer may", () => {
  const files = ["cli", "graders", "katas", "solutions", "spec"]
    .flatMap((tree) => filesUnder(`${PACKAGE_ROOT}/${tree}`))
    .map((file) => relative(PACKAGE_ROOT, file).replaceAll(sep, "/"))
    .filter((file) => file.endsWith(".ts") && !/\/(fixtures|released|peers)\//.test(file));
  expect(files.length).toBeGreaterThan(100);
  const read = (file: string) => readFileSync(`${PACKAGE_ROOT}/${file}`, "utf8");
  expect(files.flatMap((file) => faultsOf(file, read(file)))).toEqual([]);
});

test.each([
  ["katas/a/b/stub.ts", 'import { hash32 } from "kata/kit"'],
  ["solutions/a/b/solution.ts", 'import { B } from "../../../katas/a/b/stub.ts"'],
  ["solutions/a/b/solution.ts", 'import type { C } from "../../../katas/a/c/stub.ts"'],
  ["solutions/a/b/alt/one.ts", 'import "../../c/solution.ts"'],
  ["spec/a/b/b.spec.ts", 'await import("../../../solutions/a/b/solution.ts")'],
  ["graders/kit/sim/one.ts", 'import type { Kata } from "../../model/kata.ts"'],
  ["graders/harness/one.ts", 'import fs from "node:fs"'],
  ["graders/run/one.ts", 'export * from "../grade/grade-attempt.ts"'],
  ["graders/index.ts", 'export { a } from "./run/bundle.ts"'],
  ["graders/verify/one.test.ts", 'import "../../cli/context.ts"'],
  ["graders/new-layer/one.ts", "export {}"],
  ["cli/commands/one.ts", 'import "../../graders/run/bundle.ts"'],
  ["graders/worksheet/one.ts", 'import "../index.ts"'],
])("%s may not: %s", (file, source) => {
  expect(faultsOf(file, source)).toHaveLength(1);
});

function faultsOf(file: string, source: string): string[] {
  const own = file.split("/").slice(1, 3).join("/");
  const matches = (glob: string, path: string) =>
    new RegExp(`^${glob.replace("OWN", own).replaceAll(".", "\\.").replace("*", ".*")}$`).test(
      path,
    );
  const row = Object.entries(MAY_IMPORT).find(([glob]) => matches(glob, file));
  if (row === undefined) return [`${file} is in no layer`];
  const allowed = row.join(" ").split(/\s+/);
  return importsOf(file, source).flatMap(({ from, isType }) => {
    const target = from.startsWith(".") ? posix.join(file, "..", from) : from;
    const globs = isType ? allowed.map((glob) => glob.replace("type:", "")) : allowed;
    return globs.some((glob) => matches(glob, target)) ? [] : `${file} imports ${target}`;
  });
}

function importsOf(file: string, source: string): { from: string; isType: boolean }[] {
  const { staticImports, staticExports, dynamicImports } = parseSync(file, source).module;
  return [
    ...staticImports.map(({ moduleRequest, entries }) => ({
      from: moduleRequest.value,
      isType: entries.length > 0 && entries.every(({ isType }) => isType),
    })),
    ...staticExports
      .flatMap(({ entries }) => entries)
      .flatMap(({ moduleRequest, isType }) =>
        moduleRequest ? { from: moduleRequest.value, isType } : [],
      ),
    ...dynamicImports.flatMap(({ moduleRequest: { start, end } }) =>
      source[start] === '"' ? { from: source.slice(start + 1, end - 1), isType: false } : [],
    ),
  ];
}
