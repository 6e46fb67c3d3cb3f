import { existsSync, readdirSync, readFileSync } from "node:fs";
import { posix, relative, sep } from "node:path";
import { parseSync } from "rolldown/utils";
import { expect, test } from "vitest";
import { filesUnder, PACKAGE_ROOT } from "./content/catalog/paths.ts";

const engine = (...layers: string[]) => layers.map((layer) => `graders/${layer}/*`).join(" ");
const MODEL = engine("content/model");
const FILES = `${MODEL} ${engine("content/files")} node:*`;
const CATALOG = `${FILES} ${engine("content/catalog", "compat")}`;
const BELOW_RUN = `${CATALOG} ${engine("kit", "harness", "grading/judge")}`;
const BELOW_USERS = `${CATALOG} ${engine("content", "grading/judge", "grading/grade", "grading/batch")}`;
const UI = `cli/ui/* cli/context.ts node:* graders/index.ts ${engine("practice", "class", "worksheet", "compat/keywords", "compat/format-2")}`;
const FLOWS = `${UI} cli/flows/* cli/workspace/api/*`;
const HARNESS = "kata/kit kata/harness kata/harness/* fast-check";
const STUB = "type:katas/OWN/stub.ts";

/**
 * Who may import what, besides the files of its own row. The first row that matches a file counts.
 * `type:` allows types only. OWN is the second and third folder of the importing file: `<chapter>/<slug>`
 * or `commands/<area>`. A family's folder is matched as `families/<chapter>/<name>`.
 */
const MAY_IMPORT = {
  "katas/OWN/stub.ts": "type:kata/kit",
  "katas/OWN/naive.ts": `${STUB} kata/kit`,
  "katas/OWN/examples.test.ts":
    "katas/OWN/stub.ts kata/kit kata/harness kata/harness/system vitest",
  "solutions/OWN/*": `${STUB} kata/kit`,
  "spec/OWN/*": `${STUB} ${HARNESS} families/CHAPTER/*`,
  "families/OWN/*": HARNESS,
  "graders/*.test.ts":
    "graders/* node:* vitest vitest/* fast-check prettier rolldown/utils yazl csv-parse/sync @mermaid-js/*",
  "graders/kit/*": "",
  "graders/harness/host.ts": "node:console node:fs node:stream",
  "graders/harness/*": `${MODEL} ${engine("kit")} vitest fast-check`,
  "graders/content/model/*": "zod",
  "graders/content/files/*": FILES,
  "graders/content/catalog/*": `${CATALOG} fastest-levenshtein handlebars rolldown/utils`,
  "graders/content/mistakes/*": `${CATALOG} fastest-levenshtein diff`,
  "graders/content/cards/*": `${CATALOG} yaml zod`,
  "graders/compat/(keywords/|format-2/|worksheets.ts)*": `${CATALOG} ${engine("worksheet")}`,
  "graders/compat/*": `${CATALOG} type:graders/*`,
  "graders/grading/judge/*": `${MODEL} ${engine("kit")}`,
  "graders/grading/run/spec-worker.ts":
    "graders/grading/run/(work-clock|run-on-clock|spec-runner).ts",
  "graders/grading/run/run-on-clock.ts": "fast-check",
  "graders/grading/run/spec-runner.ts": `${MODEL} ${engine("kit", "harness")} vitest @vitest/runner fast-check
    graders/grading/run/module-loader.ts graders/grading/run/optimize-less.ts graders/grading/run/test-results.ts`,
  "graders/grading/run/*": `${BELOW_RUN} @vitest/runner tinybench rolldown rolldown/utils`,
  "graders/grading/local/*": `${BELOW_RUN} vitest type:vitest/config type:vitest/node`,
  "graders/grading/scale/*": `${MODEL} graders/worksheet/definition/(capacities|headroom).ts`,
  "graders/grading/grade/*": `${BELOW_RUN} ${engine("grading/run", "grading/scale")} zod`,
  "graders/grading/batch/*": `${BELOW_RUN} ${engine("grading/run", "grading/grade")}`,
  "graders/verify/*": `${BELOW_RUN} ${engine("grading/run", "grading/grade", "content/mistakes")} @stryker-mutator/*`,
  "graders/worksheet/*": `${CATALOG} diff handlebars zod yaml jsonc-parser fastest-levenshtein type:graphql graphql/language/parser.js`,
  "graders/practice/serve/*": `${CATALOG} ${engine("kit", "harness")} rolldown rolldown/utils postgres ioredis ws`,
  "graders/practice/*": `${BELOW_USERS} ${engine("worksheet")} type:graders/verify/* zod ts-fsrs`,
  "graders/class/*": `${BELOW_USERS} graders/practice/workspace/workspace.ts zod yaml yauzl csv-parse/sync`,
  "graders/index.ts": engine("content", "compat", "grading", "verify"),
  "cli/site/*.test.ts": "cli/site/* graders/* node:* vitest fast-check yazl",
  "cli/*.test.ts": `cli/* ${UI} graders/fixtures/* graders/compat/frozen-systems.ts vitest fast-check react react-dom/server type:playwright-core prettier csv-parse/sync yaml yazl fflate string-width rolldown/utils postgres ioredis ws`,
  "cli/app/*": `cli/ui/* cli/workspace/api/* type:graders/* ${MODEL} ${engine("worksheet", "compat")} react react-dom react-dom/client
    wouter wouter/* react-error-boundary @tanstack/react-query @base-ui/react/* @codemirror/* @lezer/* typescript-6 minisearch
    @xyflow/react @dagrejs/dagre @noble/hashes/* marked string-width wrap-ansi`,
  "cli/site/page/*": "cli/site/* cli/app/* cli/workspace/api/* react react-dom/client wouter",
  "cli/site/*": `cli/workspace/* graders/* type:cli/*
    node:fs node:path @babel/parser @zip.js/zip.js/* buffer/index.js fflate idb node-inspect-extracted pathe sucrase`,
  "cli/workspace/api/*": "type:graders/* type:cli/ui/*",
  "cli/workspace/local/*": `${FLOWS} zod marked`,
  "cli/mcp/*": `${FLOWS} @modelcontextprotocol/server zod`,
  "cli/dev/docs/*":
    "cli/commands/(table|usage|command-entry).ts graders/* node:* prettier rolldown/utils",
  "cli/dev/*":
    "cli/* graders/* node:* fast-check rolldown rolldown/utils mermaid/slim @mermaid-js/* vitest playwright-core axe-core csv-parse/sync @modelcontextprotocol/client*",
  "cli/ui/*": `${UI} ${MODEL} ${engine("grading/judge")} react react-dom/server @lezer/* handlebars marked d3-scale d3-shape type:string-width type:wrap-ansi`,
  "cli/flows/*": `${FLOWS} chokidar`,
  "cli/commands/open/*": `${FLOWS} cli/workspace/local/* cli/commands/(args-of|usage|integer-from).ts ws zod
    cli/mcp/create-server.ts @modelcontextprotocol/server/stdio`,
  "cli/(?=commands/)OWN/*": `${FLOWS} cli/commands/args-of.ts cli/commands/usage.ts cli/commands/integer-from.ts
    type:cli/commands/command-entry.ts cli/node-version.ts @clack/prompts d3-scale handlebars marked zod yazl`,
  "cli/commands/*": FLOWS,
  "cli/[a-z-]+.ts": `${FLOWS} cli/commands/table.ts cli/commands/command-entry.ts cli/commands/usage.ts
    cli/commands/progress/welcome.ts commander`,
};
const MAX_FOLDERS = 10;

const IMPORTS = new Map(
  ["cli", "graders", "katas", "solutions", "spec"]
    .flatMap((tree) => filesUnder(`${PACKAGE_ROOT}/${tree}`))
    .map((file) => relative(PACKAGE_ROOT, file).replaceAll(sep, "/"))
    .filter((file) => /\.tsx?$/.test(file) && !/\/(fixtures|released|peers)\//.test(file))
    .map((file) => [file, importsOf(file, readFileSync(`${PACKAGE_ROOT}/${file}`, "utf8"))]),
);

test("every file imports only what its layer may", () => {
  expect(IMPORTS.size).toBeGreaterThan(100);
  expect([...IMPORTS].flatMap(([file, imports]) => violations(file, imports))).toEqual([]);
});

test("no file of the CLI or the engine is part of an import cycle, types included", () => {
  expect(cyclesIn(IMPORTS).filter((cycle) => /^(cli|graders)/.test(cycle))).toEqual([]);
});

test("the folders of worksheets import in one direction, and only one file of compat", () => {
  const order = ["definition", "document", "design", "render", "grading"];
  const rank = (file: string) =>
    order.indexOf(/^graders\/worksheet\/([^/]+)/.exec(file)?.[1] ?? "");
  const edges = [...IMPORTS]
    .filter(([file]) => file.startsWith("graders/worksheet/") && !file.endsWith(".test.ts"))
    .flatMap(([file, imports]) => imports.map(({ target }) => ({ file, target })));
  expect(edges.filter(({ file, target }) => rank(file) >= 0 && rank(target) > rank(file))).toEqual(
    [],
  );
  const ofCompat = edges
    .map(({ target }) => target)
    .filter((it) => it.startsWith("graders/compat/"));
  expect([...new Set(ofCompat)]).toEqual(["graders/compat/worksheets.ts"]);
});

test("a cycle through a type and a dynamic import is found", () => {
  const sources = {
    "a.ts": 'import type { B } from "./b.ts"',
    "b.ts": 'import("./a.ts")',
    "c.ts": 'import "./a.ts"',
  };
  const imports = new Map(
    Object.entries(sources).map(([file, source]) => [file, importsOf(file, source)]),
  );
  expect(cyclesIn(imports)).toEqual(["a.ts > b.ts > a.ts"]);
});

test.each(["cli", "cli/commands", "graders"])("%s has at most ten folders", (folder) => {
  const entries = readdirSync(`${PACKAGE_ROOT}/${folder}`, { withFileTypes: true });
  expect(entries.filter((entry) => entry.isDirectory()).length).toBeLessThanOrEqual(MAX_FOLDERS);
});

const LRU_SPEC = "spec/caching/lru-cache/lru-cache.spec.ts";

test.each([
  [LRU_SPEC, 'import "../family/one.ts"'],
  ["spec/caching/family/one.ts", 'import "./two.ts"; import "kata/harness/async"'],
])("%s may: %s", (file, source) => {
  expect(violations(file, importsOf(file, source))).toEqual([]);
});

test.each([
  ["katas/a/b/stub.ts", 'import { hash32 } from "kata/kit"'],
  ["solutions/a/b/solution.ts", 'import { B } from "../../../katas/a/b/stub.ts"'],
  ["solutions/a/b/solution.ts", 'import type { C } from "../../../katas/a/c/stub.ts"'],
  ["solutions/a/b/alt/one.ts", 'import "../../c/solution.ts"'],
  [LRU_SPEC, 'await import("../../../solutions/caching/lru-cache/solution.ts")'],
  [LRU_SPEC, 'import "../lfu-cache/model.ts"'],
  [LRU_SPEC, 'import "../../geo/family/one.ts"'],
  ["spec/caching/family/one.ts", 'import "../lru-cache/model.ts"'],
  ["spec/caching/family/one.ts", 'import "../other-family/one.ts"'],
  [
    "spec/caching/family/one.ts",
    'import type { A } from "../../../katas/caching/lru-cache/stub.ts"',
  ],
  ["graders/kit/sim/one.ts", 'import type { Kata } from "../../content/model/kata.ts"'],
  ["graders/harness/one.ts", 'import fs from "node:fs"'],
  ["graders/grading/run/one.ts", 'export * from "../grade/grade-attempt.ts"'],
  ["graders/index.ts", 'export { a } from "./practice/record/records.ts"'],
  ["graders/verify/one.test.ts", 'import "../../cli/context.ts"'],
  ["graders/practice/one.ts", 'import type { CliContext } from "../../cli/context.ts"'],
  ["graders/new-layer/one.ts", "export {}"],
  ["graders/worksheet/one.ts", 'import "../index.ts"'],
  ["cli/new-folder/one.ts", "export {}"],
  ["cli/commands/solve/one.ts", 'import "../../../graders/grading/run/bundle.ts"'],
  ["cli/commands/solve/one.ts", 'import "../group/compare-text.ts"'],
  ["cli/commands/solve/one-command.ts", 'await import("./start-command.ts")'],
  ["cli/commands/solve/one.ts", 'import type { COMMANDS } from "../table.ts"'],
  ["cli/flows/one.ts", 'import "../commands/solve/usage.ts"'],
  ["cli/ui/one.ts", 'import "../flows/consent.ts"'],
  ["cli/app/one.tsx", 'import "node:fs"'],
  ["cli/ui/one.ts", 'import "../app/main.tsx"'],
  ["cli/program.ts", 'import "./dev/demo.ts"'],
])("%s may not: %s", (file, source) => {
  expect(violations(file, importsOf(file, source))).toHaveLength(1);
});

interface Import {
  target: string;
  isType: boolean;
}

function violations(file: string, imports: Import[]): string[] {
  const [, chapter = "", name] = file.split("/");
  const matches = (glob: string, path: string) => {
    const pattern = glob
      .replace("OWN", `${chapter}/${name}`)
      .replace("CHAPTER", chapter)
      .replaceAll(".", "\\.")
      .replace("*", ".*");
    return new RegExp(`^${pattern}$`).test(withFamilies(path));
  };
  const row = Object.entries(MAY_IMPORT).find(([glob]) => matches(glob, file));
  if (row === undefined) return [`${file} is in no layer`];
  const allowed = row.join(" ").split(/\s+/);
  const mayRunCommands = file === "cli/commands/table.ts" || file.endsWith(".test.ts");
  return imports
    .filter(({ target, isType }) => {
      if (/^cli\/commands\/.*-command\.ts$/.test(target)) return !mayRunCommands;
      const globs = isType ? allowed.map((glob) => glob.replace("type:", "")) : allowed;
      return !globs.some((glob) => matches(glob, target));
    })
    .map(({ target }) => `${file} imports ${target}`);
}

function withFamilies(path: string): string {
  const [tree, chapter, name] = path.split("/");
  const isFamily = tree === "spec" && !existsSync(`${PACKAGE_ROOT}/katas/${chapter}/${name}`);
  return isFamily ? path.replace("spec", "families") : path;
}

function cyclesIn(imports: Map<string, Import[]>): string[] {
  const visited = new Set<string>();
  const visit = (file: string, path: string[]): string[] => {
    if (path.includes(file)) return [[...path.slice(path.indexOf(file)), file].join(" > ")];
    if (visited.has(file)) return [];
    visited.add(file);
    return (imports.get(file) ?? []).flatMap(({ target }) => visit(target, [...path, file]));
  };
  return [...imports.keys()].flatMap((file) => visit(file, []));
}

function importsOf(file: string, source: string): Import[] {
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
  ].map(({ from, isType }) => ({
    target: from.startsWith(".") ? posix.join(file, "..", from) : from,
    isType,
  }));
}
