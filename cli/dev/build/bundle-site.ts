import { createHash } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { build, type InputOptions, type OutputOptions, type RolldownOutput } from "rolldown";
import { FRAME_SCRIPT } from "../../app/site/sandbox/frame-page.ts";
import { packageFolder, writeNotices } from "./bundled-packages.ts";
import { compressLargeFiles } from "./compress-large-files.ts";
import { NODE_ONLY, standIns } from "./site-stand-ins.ts";
import { skipEntryPoints } from "./skip-entry-points.ts";

/*
 * Build step: bundles what the static site has in place of Node: the engine, the sandbox in which an
 * attempt runs, and the service worker. Its page is bundled with the app.
 */
const OUT = "dist/site";
const IMPORT = /\b(?:from|import\(?)["`]([^"`]+)["`]/g;

const engine = await bundle("cli/app/site/engine/main.ts", {
  entryFileNames: "engine.js",
  chunkFileNames: "engine-[hash].js",
  // Otherwise the first page would need fifty files. The second loads only once the disk is mounted.
  codeSplitting: {
    groups: [
      {
        name: "disk",
        test: /site.(engine.mount-contents|install-buffer|engine-messages)\.ts$/,
        priority: 1,
      },
      { name: "start", test: /serve-page\.ts$/ },
    ],
  },
});
const sandbox = await bundle(
  "cli/app/site/sandbox/main.ts",
  // Failures name the classes of errors.
  { entryFileNames: "sandbox.js", format: "iife", codeSplitting: false, keepNames: true },
  // fast-check says that it has none, but the worker imports it to make it capture the timers.
  { treeshake: { moduleSideEffects: () => true } },
);
await bundle("cli/app/site/service-worker.ts", {
  entryFileNames: "service-worker.js",
  format: "iife",
});
writeNotices(OUT, [...engine.output, ...sandbox.output]);
const page = readFileSync("cli/app/site/page/index.html", "utf8");
writeFileSync(`${OUT}/index.html`, page.replace("POLICY", policy()));
compressLargeFiles(OUT);

async function bundle(
  input: string,
  output: OutputOptions,
  options: InputOptions = {},
): Promise<RolldownOutput> {
  const result = await build({
    input,
    platform: "browser",
    tsconfig: resolve("cli/app/tsconfig.json"),
    transform: { define: { "process.env.NODE_ENV": '"production"' } },
    treeshake: { moduleSideEffects: (id) => (packageFolder(id) === undefined ? false : undefined) },
    plugins: [skipEntryPoints, standIns()],
    // Such an import still keeps its module out of what the first page loads.
    checks: { ineffectiveDynamicImport: false },
    ...options,
    output: { dir: OUT, minify: true, comments: false, ...output },
  });
  // A chunk's list of imports also has those that were shaken out, so this reads its code.
  const codes = result.output.flatMap((file) => (file.type === "chunk" ? file.code : []));
  const missing = codes
    .flatMap((code) => [...code.matchAll(IMPORT)].map(([, id = ""]) => id))
    .filter((id) => NODE_ONLY.test(id));
  if (missing.length > 0) throw new Error(`the site would need ${missing.join(", ")}`);
  return result;
}

/**
 * The editor adds its own styles. The sandbox's frame inherits this policy and can only narrow it, so
 * WebAssembly, which Python needs, is allowed here.
 */
function policy(): string {
  const frameScript = createHash("sha256").update(FRAME_SCRIPT).digest("base64");
  return [
    "default-src 'none'",
    `script-src 'self' blob: 'wasm-unsafe-eval' 'sha256-${frameScript}'`,
    "worker-src 'self' blob:",
    "style-src 'self' 'unsafe-inline'",
    "img-src 'self' data:",
    "connect-src 'self'",
    "base-uri 'none'",
    "form-action 'none'",
  ].join("; ");
}
