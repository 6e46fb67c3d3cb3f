import { rmSync } from "node:fs";
import { isAbsolute } from "node:path";
import { build } from "rolldown";

/*
 * Build step: bundles the CLI with the engine, split by command, so that each module exists once and
 * `kata list` loads neither hundreds of files nor a test runner. Workers load dist/graders as it is.
 */
rmSync("dist/cli/chunks", { recursive: true, force: true });
await build({
  input: "cli/run-command-line.ts",
  platform: "node",
  external: (id) => !id.startsWith(".") && !isAbsolute(id) && id !== "commander",
  // Otherwise one import from graders/index.ts would load all that it exports.
  treeshake: { moduleSideEffects: false },
  preserveEntrySignatures: "allow-extension",
  output: { dir: "dist/cli", chunkFileNames: "chunks/[name].js" },
});
