// `npm run build [-- --all]`. The files that it imports are plain JavaScript, because nothing is compiled yet.
import { realpathSync } from "node:fs";
import { fileURLToPath, pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { withBuildLock } from "./build-lock.mjs";
import { compile } from "./compile.mjs";
import { emitDeclarations } from "./emit-declarations.mjs";
import { runSteps } from "./run-steps.mjs";

/** @import { StepDefinition } from "./run-steps.mjs" */

/** A step may read what the steps before it have written. */
const STEPS = [
  { name: "compile", run: compile },
  { name: "emit-declarations", run: emitDeclarations },
  compiled("build-python"),
  { name: "hash-katas", run: compiled("hash-katas").run },
  compiled("index-katas"),
  compiled("index-exercises"),
  compiled("bundle-benches"),
  compiled("build-systems", "cache"),
  compiled("index-skills", "cache"),
  compiled("draw-diagrams"),
  compiled("bundle-spec-runner"),
  // Under another version of Node, this is another step.
  { ...compiled("cache-bytecode"), name: `cache-bytecode ${process.version}` },
  compiled("bundle-clients"),
  compiled("bundle-cli"),
  compiled("copy-page-files"),
  compiled("hash-engine"),
  compiled("index-answers", "page"),
  compiled("bundle-whiteboard", "page"),
  compiled("bundle-guide", "page"),
  compiled("bundle-app", "page"),
  compiled("bundle-types-worker", "page"),
  compiled("bundle-site", "page"),
  compiled("bundle-sandbox", "page"),
  compiled("join-notices", "page"),
];

const LOCK = "node_modules/.cache/kata-build.lock";

const { values } = parseArgs({
  options: { all: { type: "boolean" }, postponed: { type: "boolean" } },
});
const scope = values.postponed ? "postponed" : values.all ? "all" : "needed";
if (values.postponed) process.stderr.write("Building the pages, which the last build postponed…\n");
process.chdir(realRoot());
await withBuildLock(
  LOCK,
  () => runSteps(process.cwd(), STEPS, scope),
  () => process.stderr.write(`Waiting for another build. If there is none, delete ${LOCK}.\n`),
);

/**
 * The path that the steps get as `PACKAGE_ROOT`. On Windows, the current folder may have another name:
 * through a junction, or on a mapped drive.
 */
function realRoot() {
  const root = fileURLToPath(new URL("../../..", import.meta.url));
  try {
    return realpathSync.native(root);
  } catch {
    return root; // The native call fails on some RAM disks and network drives.
  }
}

/**
 * A step whose module exports `run`.
 * @type {(name: string, kind?: StepDefinition["kind"]) => StepDefinition}
 */
function compiled(name, kind) {
  const module = `dist/cli/dev/build/${name}.js`;
  return {
    name,
    kind,
    module,
    run: async (step) => await (await import(pathToFileURL(module).href)).run(step),
  };
}
