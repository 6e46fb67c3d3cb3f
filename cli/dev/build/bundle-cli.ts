import { readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { isAbsolute, join, relative } from "node:path";
import { build } from "rolldown";
import { withSlashes } from "../../../graders/content/files/canonical-path.ts";

/*
 * Build step: bundles the CLI with the engine, split by command, so that each module exists once and
 * `kata list` loads neither hundreds of files nor a test runner. Workers load dist/graders unbundled.
 */

/**
 * Packages whose code goes into the bundle. Users do not install them, so they are devDependencies.
 * The exceptions are commander and zod, which are bundled only to start faster.
 */
const BUNDLED = [
  "@clack/prompts",
  "chokidar",
  "commander",
  "csv-parse",
  "d3-scale",
  "d3-shape",
  "graphql",
  "jsonc-parser",
  "marked",
  "ts-fsrs",
  "zod",
];

rmSync("dist/cli/chunks", { recursive: true, force: true });
const { output } = await build({
  input: "cli/run-command-line.ts",
  platform: "node",
  // jsonc-parser's `main` is a UMD module, whose imports a bundler cannot follow.
  resolve: { mainFields: ["module", "main"] },
  external: (id, importer = "") => !isBundled(id, importer),
  // Otherwise one import from graders/index.ts would load all that it exports.
  treeshake: { moduleSideEffects: (id) => (packageFolder(id) === undefined ? false : undefined) },
  preserveEntrySignatures: "allow-extension",
  output: { dir: "dist/cli", chunkFileNames: "chunks/[name].js" },
});

const modules = output.flatMap((file) => (file.type === "chunk" ? file.moduleIds : []));
const folders = new Set(modules.flatMap((file) => packageFolder(file) ?? []));
const notices = [...folders].toSorted().map(licenseNotice);
writeFileSync(
  "dist/cli/THIRD_PARTY_NOTICES",
  `${["The files in this folder include code from these packages.", ...notices].join("\n\n")}\n`,
);

function isBundled(id: string, importer: string): boolean {
  if (id.startsWith(".") || isAbsolute(id) || packageFolder(importer) !== undefined) return true;
  return BUNDLED.some((name) => id === name || id.startsWith(`${name}/`));
}

/** The folder of the installed package that contains the file, or undefined for our own files. */
function packageFolder(file: string): string | undefined {
  return /^(.*\/)?node_modules\/(@[^/]+\/)?[^/]+/.exec(withSlashes(relative(".", file)))?.[0];
}

function licenseNotice(folder: string): string {
  const read = (file: string): string => readFileSync(join(folder, file), "utf8");
  const { name, version } = JSON.parse(read("package.json")) as { name: string; version: string };
  const files = readdirSync(folder).filter((file) => /^(licen[cs]e|notice)/i.test(file));
  if (files.length === 0) throw new Error(`${name} is bundled, but has no license file`);
  return [`--- ${name} ${version} ---`, ...files.map((file) => read(file).trim())].join("\n\n");
}
