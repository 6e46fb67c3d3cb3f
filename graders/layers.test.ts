import { existsSync, readFileSync } from "node:fs";
import { relative, sep } from "node:path";
import { expect, test } from "vitest";
import { filesUnder } from "./files/files-under.ts";
import { PACKAGE_ROOT } from "./files/package-root.ts";
import { cyclesIn, siblingImports } from "./fixtures/import-cycles.ts";
import { importsOf, type Import } from "./fixtures/imports-of.ts";

const engine = (...layers: string[]) => layers.map((layer) => `graders/${layer}/*`).join(" ");
const MODEL = engine("model");
const FILES = `${MODEL} ${engine("files")} node:*`;
const CATALOG = `${FILES} ${engine("katas/catalog")}`;
const BELOW_RUN = `${CATALOG} ${engine("kit", "harness", "katas/grading/judge")}`;
const BELOW_USERS = `${CATALOG} ${engine("katas/mistakes", "katas/grading/(judge|grade|batch)")} type:graders/katas/verify/*`;
const entryPoints = (areas: string) => `graders/(${areas})/index.ts`;
const UI = `cli/ui/* cli/context.ts node:* ${entryPoints("model|files|katas|designs|editor|worksheets|records|rounds|study|class|serve")}`;
const FRONT_END = `${UI} cli/workspace/*`;
const TERMINAL = `${FRONT_END} cli/terminal/(io|dialogues)/*`;
const COMMAND = `${TERMINAL} cli/terminal/commands/(args-of|usage|integer-from|language-from).ts type:cli/terminal/commands/command-entry.ts`;
const HARNESS = "kata/kit kata/harness kata/harness/* fast-check";
const DESIGNS = `${FILES} diff handlebars zod yaml jsonc-parser fastest-levenshtein
  type:graphql graphql/language/parser.js`;
const rooms = (names: string) => `${DESIGNS} graders/designs/(${names.replaceAll(" ", "|")})/*`;
const BELOW_JUDGE = "text quantity problem model syntax resolve calculate incidents rules execute";
const STUB = "type:katas/OWN/stub.ts";

/**
 * Import rules. Each key is a glob of importing files, and its value lists what they may import besides files that
 * match the same key. The first matching key applies. `type:` allows types only. OWN stands for the importing file's
 * `<chapter>/<slug>`, and AREA for its folder of commands. A family's folder is matched as
 * `families/<chapter>/<name>`.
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
    "graders/* node:* vitest vitest/* fast-check prettier rolldown/utils csv-parse/sync lz-string @mermaid-js/* @modelcontextprotocol/server/validators/ajv",
  "graders/kit/*": "",
  "graders/harness/host.ts": "node:console node:fs node:stream",
  "graders/harness/*": `${MODEL} ${engine("kit")} vitest fast-check`,
  "graders/python/interpreter/read-runtime.ts": "node:*",
  "graders/python/*": `${MODEL} ${engine("kit", "harness")}`,
  "graders/model/*": "zod fastest-levenshtein @exodus/bytes/encoding-lite.js",
  "graders/files/*": `${FILES} handlebars jsonc-parser`,
  "graders/katas/catalog/read-round-guide.ts": `${CATALOG} yaml zod`,
  "graders/katas/catalog/*": `${CATALOG} rolldown/utils`,
  "graders/katas/python-port/*": `${CATALOG} rolldown/utils yaml zod`,
  "graders/katas/mistakes/*": `${CATALOG} fastest-levenshtein diff`,
  "graders/katas/grading/(judge|python-wording)/*": `${MODEL} ${engine("kit")}`,
  "graders/katas/grading/run/spec-worker.ts": "graders/katas/grading/run/code-cache.ts",
  "graders/katas/grading/run/spec-main.ts":
    "graders/katas/grading/run/(work-clock|run-on-clock|spec-runner).ts",
  "graders/katas/grading/run/run-on-clock.ts": "fast-check",
  "graders/katas/grading/run/spec-runner.ts": `${MODEL} ${engine("kit", "harness")} vitest vitest/internal/browser fast-check
    graders/katas/grading/run/(module-loader|optimize-less|test-results).ts graders/python/spec-subjects.ts`,
  "graders/katas/grading/run/*": `${BELOW_RUN} graders/python/bench-sides.ts type:vitest tinybench rolldown rolldown/utils`,
  "graders/katas/grading/local/*": `${BELOW_RUN} graders/katas/grading/run/spawn-confined.ts vitest type:vitest/config type:vitest/node`,
  "graders/katas/grading/scale/*": `${MODEL} graders/designs/problem/(capacities|headroom).ts`,
  "graders/katas/grading/grade/*": `${BELOW_RUN} ${engine("katas/grading/(run|scale|python-wording)")} zod`,
  "graders/katas/grading/batch/*": `${BELOW_RUN} ${engine("katas/grading/(run|grade)")}`,
  "graders/katas/verify/*": `${BELOW_RUN} ${engine("katas/grading/(run|grade)", "katas/(mistakes|python-port)")} @stryker-mutator/*`,
  "graders/katas/index.ts": engine("katas"),
  "graders/designs/text/*": `${DESIGNS} pluralize-esm`,
  "graders/designs/quantity/*": rooms("text"),
  "graders/designs/problem/*": rooms("text quantity"),
  "graders/designs/model/*": rooms("text problem"),
  "graders/designs/syntax/*": rooms("text quantity problem model"),
  "graders/designs/resolve/*": rooms("text quantity problem model syntax"),
  "graders/designs/calculate/*": `${rooms("quantity problem model")} graders/designs/text/memoized.ts`,
  "graders/designs/incidents/flow/*": "",
  "graders/designs/incidents/*": rooms("text quantity problem model calculate incidents"),
  "graders/designs/rules/*": `${rooms("text quantity problem model calculate incidents (syntax|resolve)/(api|tables|answers|phrases)")} type:graders/designs/syntax/document/parse-worksheet.ts`,
  "graders/designs/execute/redis/*": "graders/designs/execute/values/value.ts luaparse",
  "graders/designs/execute/stage-script/*": `${rooms("quantity")} graders/designs/execute/search.ts`,
  "graders/designs/execute/*": `${rooms("text problem model calculate")} graders/designs/rules/steps/owners.ts graders/designs/syntax/sql/print-expr.ts`,
  "graders/designs/brief/*": rooms("text problem model syntax resolve calculate"),
  "graders/designs/judge/*": rooms(BELOW_JUDGE),
  "graders/designs/advice/*": rooms(`${BELOW_JUDGE} judge`),
  "graders/designs/render/*": rooms(
    "text quantity problem model syntax resolve calculate rules judge advice",
  ),
  "graders/designs/walk-through/*": rooms(
    "text quantity problem model syntax resolve calculate rules execute judge advice render",
  ),
  "graders/designs/(authoring/*|index.ts)": `${DESIGNS} ${engine("designs")}`,
  "graders/editor/*": `${DESIGNS} ${engine("designs")}`,
  "graders/worksheets/*": `${FILES} ${engine("designs", "editor")} fflate htmlparser2 lz-string`,
  "graders/serve/*": `${CATALOG} ${engine("kit", "harness")} graders/katas/grading/run/spawn-confined.ts rolldown rolldown/utils postgres ioredis ws`,
  "graders/records/*": `${BELOW_USERS} zod`,
  "graders/rounds/*": `${BELOW_USERS} ${engine("designs", "editor", "worksheets", "records")} zod diff`,
  "graders/study/*": `${BELOW_USERS} ${engine("designs", "editor", "worksheets", "records", "rounds")} zod yaml ts-fsrs`,
  "graders/class/*": `${BELOW_USERS} ${engine("designs", "worksheets")} graders/records/workspace.ts zod yaml yauzl csv-parse/sync`,
  "cli/app/site/*.test.ts": "cli/app/site/* graders/* node:* vitest fast-check",
  "cli/app/whiteboard/([a-z-]+|guide/guide|state/use-held-sheet).test.ts":
    "cli/app/whiteboard/* cli/ui/worksheet/* graders/* vitest fast-check react @testing-library/react",
  "cli/app/pages/(walk-through/(answer-pages|level/level-page)|search/search-page|model/model-page).test.ts":
    "cli/* graders/* vitest @testing-library/react",
  "cli/app/(controls/confirm-button|model/(opinion/opinion|say-it/say-it)|whiteboard/(review/answers|editor/statement-slots)|shell/deferred-router|pages/katas/use-attempt|pages/today/plan-form|pages/designs/(answer-link|use-logged-round|compare/compare-page|board-page|unseen-gate)).test.ts":
    "cli/* graders/* vitest react wouter @testing-library/react @tanstack/react-query",
  "cli/app/pages/katas/editor/(editing|file-binding).test.ts": "cli/app/* vitest @codemirror/*",
  "cli/*.test.ts": `cli/* graders/* node:* vitest fast-check react react-dom/server type:playwright-core @modelcontextprotocol/server/stdio
    oxfmt prettier publint marked csv-parse/sync yaml fflate string-width rolldown rolldown/utils postgres ioredis ws pyodide`,
  "cli/app/(pages/designs/ended-round|single-file/interview-panel).tsx": `cli/app/* cli/ui/* cli/workspace/api/* react wouter ${entryPoints("rounds|study")}`,
  "cli/app/server/*": `${FRONT_END} ws zod`,
  "cli/app/site/page/*":
    "cli/app/* cli/ui/parts/* cli/workspace/api/* react react-dom/client wouter @tanstack/react-query",
  "cli/app/site/*": `cli/workspace/* graders/* type:cli/*
    node:fs node:path node:zlib @babel/parser buffer/index.js fflate idb node-inspect-extracted pathe sucrase`,
  "cli/app/*": `cli/ui/* cli/workspace/api/* type:graders/* ${entryPoints("model|designs|editor|worksheets|rounds")} react react-dom react-dom/client
    wouter wouter/* react-error-boundary @tanstack/react-query @base-ui/react/* @codemirror/* @lezer/* typescript-6
    @xyflow/react ngraph.path type:ngraph.graph @noble/hashes/* diff fastest-levenshtein marked minisearch string-width zod/mini`,
  "cli/workspace/api/*": "type:graders/* type:cli/ui/*",
  "cli/workspace/adapter/*": `${FRONT_END} zod marked minisearch`,
  "cli/workspace/((front-end|finish-build|typed-path|user-state).ts|(designs|drills|group|katas|packs|rounds|zip)/*)": `${UI} type:@zip.js/zip.js @zip.js/zip.js/lib/zip-core-custom.js`,
  "cli/mcp/*": `${FRONT_END} @modelcontextprotocol/server zod`,
  "cli/llm/client/*": `${FRONT_END} cli/mcp/* ai @ai-sdk/* zod`,
  "cli/llm/*": `${FRONT_END} cli/mcp/* zod`,
  "cli/dev/docs/*":
    "cli/terminal/commands/(table|usage|command-entry).ts graders/* node:* prettier rolldown/utils",
  "cli/dev/*":
    "cli/* graders/* node:* fast-check fflate pyodide rolldown rolldown/utils vite @vitejs/plugin-react mermaid/slim @mermaid-js/* vitest vitest/node playwright-core axe-core csv-parse/sync postgres @modelcontextprotocol/client* @copilotkit/aimock",
  "cli/ui/figures/*": `${entryPoints("model")} kata/kit solutions/*/solution.ts type:katas/*/stub.ts`,
  "cli/ui/*": `${UI} react react-dom/server @lezer/* marked d3-scale d3-shape fflate papaparse type:string-width`,
  "cli/terminal/io/*": UI,
  "cli/terminal/dialogues/*": `${TERMINAL} chokidar`,
  "cli/terminal/(paths|names)/*": `${TERMINAL} cli/terminal/paths/call.ts`,
  "cli/terminal/commands/open/*": `${COMMAND} cli/app/server/* cli/llm/model-api.ts cli/app/data/(unpack-sheet|received-sheet).ts cli/mcp/create-server.ts @modelcontextprotocol/server/stdio`,
  "cli/terminal/commands/AREA/*": `${COMMAND} cli/node-version.ts @clack/prompts d3-scale handlebars marked zod`,
  "cli/terminal/commands/*": TERMINAL,
  "cli/terminal/[a-z-]+.ts": `${TERMINAL} cli/terminal/commands/(table|command-entry|usage|progress/welcome).ts cli/terminal/(paths/call|paths/follow-path|names/follow-name).ts commander`,
  "cli/[a-z-]+.ts": `${TERMINAL} cli/terminal/[a-z-]+.ts cli/terminal/commands/table.ts commander`,
};

const IMPORTS = new Map(
  ["cli", "graders", "katas", "solutions", "spec"]
    .flatMap((tree) => filesUnder(`${PACKAGE_ROOT}/${tree}`))
    .map((file) => relative(PACKAGE_ROOT, file).replaceAll(sep, "/"))
    .filter((file) => /\.tsx?$/.test(file) && !/\/(fixtures|released)\//.test(file))
    .map((file) => [file, importsOf(file, readFileSync(`${PACKAGE_ROOT}/${file}`, "utf8"))]),
);

test("designs never ask which format a sheet has, except to read its front matter and its definition", () => {
  const asking = [...IMPORTS.keys()]
    .filter((file) =>
      /^graders\/designs\/(?!index|syntax\/document|problem|authoring\/keys|.*\.test\.ts$)/.test(
        file,
      ),
    )
    .filter((file) =>
      /typedSince|(ENGLISH|DIAGRAM)_FORMAT|front\??\.format|format\.number/.test(
        readFileSync(`${PACKAGE_ROOT}/${file}`, "utf8"),
      ),
    );
  expect(asking).toEqual([]);
});

test("every file imports only what its layer may", () => {
  expect(IMPORTS.size).toBeGreaterThan(100);
  expect([...IMPORTS].flatMap(([file, imports]) => violations(file, imports))).toEqual([]);
});

test("no file of the CLI or the engine is part of an import cycle, types included", () => {
  expect(cyclesIn(IMPORTS).filter((cycle) => /^(cli|graders)/.test(cycle))).toEqual([]);
});

test("no folders import each other, directly or around a loop", () => {
  const cycles = cyclesIn(siblingImports(IMPORTS));
  expect(cycles.filter((cycle) => /^(cli|graders)/.test(cycle))).toEqual([]);
});

test("a loop of three folders is found, though their files form none", () => {
  const imports = new Map(
    Object.entries({
      "x/a/one.ts": "x/b/two.ts",
      "x/b/deep/one.ts": "x/c/two.ts",
      "x/c/one.ts": "x/a/two.ts",
    }).map(([file, target]) => [file, [{ target, isType: true }]]),
  );
  expect(cyclesIn(siblingImports(imports))).toEqual(["x/a > x/b > x/c > x/a"]);
});

test("a cycle through a type and a dynamic import is found", () => {
  const sources = {
    "a.ts": 'import type { B } from "./b.ts"',
    "b.ts": 'import("./a.ts")',
    "c.ts": 'import "./a.ts"',
  };
  const files = Object.entries(sources);
  const imports = new Map(files.map(([file, source]) => [file, importsOf(file, source)]));
  expect(cyclesIn(imports)).toEqual(["a.ts > b.ts > a.ts"]);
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
  ["graders/kit/sim/one.ts", 'import type { Kata } from "../../model/kata.ts"'],
  ["graders/harness/one.ts", 'import fs from "node:fs"'],
  ["graders/katas/grading/run/one.ts", 'export * from "../grade/grade-attempt.ts"'],
  ["graders/katas/index.ts", 'export { a } from "../records/history/records.ts"'],
  ["graders/katas/verify/one.test.ts", 'import "../../../cli/context.ts"'],
  ["graders/study/one.ts", 'import type { CliContext } from "../../cli/context.ts"'],
  ["graders/new-layer/one.ts", "export {}"],
  ["graders/designs/index.ts", 'import "../katas/catalog/paths.ts"'],
  ["graders/designs/index.ts", 'import "../worksheets/format-of.ts"'],
  ["graders/designs/new-room/one.ts", "export {}"],
  ["graders/designs/syntax/one.ts", 'import type { Check } from "../rules/check.ts"'],
  ["graders/designs/calculate/one.ts", 'import "../resolve/read-design.ts"'],
  ["graders/designs/calculate/one.ts", 'import "../text/phrases.ts"'],
  ["graders/designs/rules/one.ts", 'import "../syntax/board/edit-lines.ts"'],
  ["graders/designs/advice/one.ts", 'import "../../editor/edit/edit-steps.ts"'],
  ["graders/designs/judge/one.ts", 'import "../advice/review.ts"'],
  ["graders/designs/rules/one.ts", 'import "../render/box-table.ts"'],
  ["cli/new-folder/one.ts", "export {}"],
  ["cli/mcp/one.ts", 'import "../../graders/designs/judge/verdict/judge-design.ts"'],
  [
    "cli/terminal/commands/solve/one.ts",
    'import "../../../../graders/katas/grading/run/bundle.ts"',
  ],
  ["cli/terminal/commands/solve/one.ts", 'import "../group/compare-text.ts"'],
  ["cli/terminal/commands/solve/one-command.ts", 'await import("./start-command.ts")'],
  ["cli/terminal/commands/solve/one.ts", 'import type { COMMANDS } from "../table.ts"'],
  ["cli/terminal/dialogues/one.ts", 'import "../commands/solve/usage.ts"'],
  ["cli/ui/one.ts", 'import "../terminal/dialogues/consent.ts"'],
  ["cli/workspace/katas/one.ts", 'import "../../terminal/io/interrupt.ts"'],
  ["cli/workspace/rounds/one.ts", 'import "../adapter/checked.ts"'],
  ["graders/rounds/one.ts", 'import "../study/plan/plan.ts"'],
  ["cli/app/one.tsx", 'import "node:fs"'],
  ["cli/ui/one.ts", 'import "../app/main.tsx"'],
  ["cli/terminal/program.ts", 'import "../dev/demo.ts"'],
])("%s may not: %s", (file, source) => {
  expect(violations(file, importsOf(file, source))).toHaveLength(1);
});

function violations(file: string, imports: Import[]): string[] {
  const [, chapter = "", name, area = ""] = file.split("/");
  const matches = (glob: string, path: string) => {
    const pattern = glob
      .replace("OWN", `${chapter}/${name}`)
      .replace("CHAPTER", chapter)
      .replace("AREA", area)
      .replaceAll(".", "\\.")
      .replace("*", ".*");
    return new RegExp(`^${pattern}$`).test(withFamilies(path));
  };
  const row = Object.entries(MAY_IMPORT).find(([glob]) => matches(glob, file));
  if (row === undefined) return [`${file} is in no layer`];
  const allowed = row.join(" ").split(/\s+/);
  const mayRunCommands = file === "cli/terminal/commands/table.ts" || file.endsWith(".test.ts");
  return imports
    .filter(({ target, isType, isDynamic }) => {
      if (/^cli\/terminal\/commands\/.*-command\.ts$/.test(target)) return !mayRunCommands;
      // Front ends may dynamically import any single file of the graders, to start faster.
      if (isDynamic && file.startsWith("cli/") && target.startsWith("graders/")) return false;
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
