import { isAbsolute } from "node:path";
import { BUILD_ID_FILE } from "../../../graders/katas/catalog/build-id.ts";
import { shortHash } from "../../../graders/katas/catalog/hash/short-hash.ts";
import { bundle, writeBundle } from "./bundle.ts";
import {
  licenseNotices,
  packageFolder,
  WITHOUT_OUR_SIDE_EFFECTS,
  writeNotices,
} from "./bundled-packages.ts";
import type { BuildStep } from "./step.mjs";

/*
 * Build step: bundles the CLI with the engine, split by command, so that each module exists once and
 * `kata list` loads neither hundreds of files nor a test runner.
 */

/** Packages whose code goes into the bundle. Users do not install them, so they are devDependencies. */
const BUNDLED = [
  "@ai-sdk",
  "@clack/prompts",
  "@exodus/bytes",
  "@lezer",
  "@modelcontextprotocol/server",
  "@zip.js/zip.js",
  "chokidar",
  "commander",
  "csv-parse",
  "d3-scale",
  "d3-shape",
  "diff",
  "fastest-levenshtein",
  "fflate",
  "graphql",
  "handlebars",
  "htmlparser2",
  "jsonc-parser",
  "luaparse",
  "lz-string",
  "marked",
  "minisearch",
  "papaparse",
  "pluralize-esm",
  "react",
  "react-dom",
  "ts-fsrs",
  "yaml",
  "zod",
];

export async function run(step: BuildStep): Promise<void> {
  const files = await bundle(
    step,
    {
      input: "cli/run-command-line.ts",
      platform: "node",
      // jsonc-parser's `main` is a UMD module, whose imports a bundler cannot follow.
      resolve: { mainFields: ["module", "main"] },
      transform: { define: { "process.env.NODE_ENV": '"production"' } },
      external: (id, importer = "") => !isBundled(id, importer),
      // Otherwise one import from graders/katas/index.ts would load everything that it exports.
      treeshake: WITHOUT_OUR_SIDE_EFFECTS,
      // Silences the warning about dynamic imports that matter only in the browser bundles.
      checks: { ineffectiveDynamicImport: false },
      preserveEntrySignatures: "allow-extension",
    },
    {
      chunkFileNames: "chunks/[name].js",
      comments: false,
      // Keeps the names of functions and classes, so that stack traces are readable.
      minify: { compress: true, mangle: { keepNames: true } },
      // Most commands need what `kata list` needs, and one file loads faster than twenty.
      codeSplitting: {
        groups: [
          { name: "start", test: /(run-command-line|progress.list-command)\.ts$/ },
          { name: "handlebars", test: /node_modules.handlebars/ },
        ],
      },
    },
  );
  writeBundle(step, "dist/cli", files);
  step.write(BUILD_ID_FILE, shortHash(files.map((it) => (it.type === "chunk" ? it.code : ""))));
  writeNotices(step, "dist/cli", licenseNotices(files));
}

function isBundled(id: string, importer: string): boolean {
  if (id.startsWith(".") || isAbsolute(id) || packageFolder(importer) !== undefined) return true;
  // The animations run our solutions, which import the kit by its public name.
  if (id === "kata/kit") return true;
  return BUNDLED.some((name) => id === name || id.startsWith(`${name}/`));
}
