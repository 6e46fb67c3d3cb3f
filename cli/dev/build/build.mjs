// `npm run build`. Plain JavaScript, because it runs before anything is compiled.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { rmSync } from "node:fs";
import { buildIfChanged } from "./build-if-changed.mjs";

/** The rows run side by side, and the steps of a row in order. */
const STEPS = [
  [
    "build-python",
    "prebuild-katas",
    "build-index",
    "build-systems",
    "index-answers",
    "bundle-whiteboard",
    "bundle-app",
  ],
  ["draw-diagrams", "bundle-spec-runner", "bundle-cli", "bundle-site", "hash-engine"],
];

const succeeded = await buildIfChanged(".", async () => {
  rmSync("dist", { recursive: true, force: true });
  if (!(await runNode("node_modules/typescript/bin/tsc", "-p", "tsconfig.build.json")))
    return false;
  return (await Promise.all(STEPS.map(runSteps))).every(Boolean);
});
process.exitCode = succeeded ? 0 : 1;

/** @type {(steps: string[]) => Promise<boolean>} */
async function runSteps(steps) {
  for (const step of steps) {
    if (!(await runNode(`dist/cli/dev/build/${step}.js`))) return false;
  }
  return true;
}

/** @type {(...args: string[]) => Promise<boolean>} */
async function runNode(...args) {
  const [code] = await once(spawn(process.execPath, args, { stdio: "inherit" }), "exit");
  return code === 0;
}
