// `npm run build [-- --all]`. The files that it imports are plain JavaScript, because nothing is compiled yet.
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { compile, emitDeclarations } from "./compile.mjs";
import { runSteps } from "./run-steps.mjs";

/** @import { StepDefinition } from "./run-steps.mjs" */

/** A step may read what the steps before it have written. */
const STEPS = [
  { name: "compile", run: compile },
  { name: "emit-declarations", run: emitDeclarations },
  compiled("build-python"),
  compiled("index-katas"),
  compiled("bundle-benches"),
  compiled("build-systems", "cache"),
  compiled("draw-diagrams"),
  compiled("bundle-spec-runner"),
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

const { values } = parseArgs({
  options: { all: { type: "boolean" }, postponed: { type: "boolean" } },
});
if (values.postponed) {
  process.stderr.write("Building the pages, which the last build postponed…\n");
  await runSteps(process.cwd(), STEPS, "postponed");
} else {
  await runSteps(process.cwd(), STEPS, values.all ? "all" : "needed");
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
