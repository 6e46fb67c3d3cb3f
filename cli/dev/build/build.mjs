// `npm run build`. The files that it imports are plain JavaScript, because nothing is compiled yet.
import { pathToFileURL } from "node:url";
import { compile, emitDeclarations } from "./compile.mjs";
import { runSteps } from "./run-steps.mjs";

/** Each exports `run`, and may read what the steps before it have written. */
const COMPILED_STEPS = [
  "build-python",
  "hash-katas",
  "bundle-benches",
  "build-index",
  "build-systems",
  "index-answers",
  "draw-diagrams",
  "bundle-spec-runner",
  "bundle-cli",
  "bundle-whiteboard",
  "bundle-guide",
  "bundle-app",
  "bundle-types-worker",
  "copy-page-files",
  "bundle-site",
  "bundle-sandbox",
  "join-notices",
  "hash-engine",
];

await runSteps(process.cwd(), [
  { name: "compile", run: compile },
  { name: "emit-declarations", run: emitDeclarations },
  ...COMPILED_STEPS.map(compiledStep),
]);

/** @type {(name: string) => import("./run-steps.mjs").StepDefinition} */
function compiledStep(name) {
  const module = `dist/cli/dev/build/${name}.js`;
  return {
    name,
    module,
    run: async (step) => await (await import(pathToFileURL(module).href)).run(step),
  };
}
