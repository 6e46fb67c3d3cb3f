import { build } from "rolldown";
import { writeNotices } from "./bundled-packages.ts";

/*
 * Build step: replaces the compiled spec worker and its runner with a few files that include the
 * harness, the kit and their packages.
 */
const DIR = "dist/graders/katas/grading/run";

const { output } = await build({
  input: "graders/katas/grading/run/spec-worker.ts",
  platform: "node",
  // fast-check says that it has none, but the worker imports it to make it capture the timers.
  treeshake: { moduleSideEffects: () => true },
  plugins: [
    {
      name: "runner-for-harness",
      // The harness needs only `describe` and `test`, which vitest takes from its runner.
      resolveId(id, importer = "") {
        const isForHarness = id === "vitest" && importer.endsWith("define-spec.ts");
        return isForHarness ? this.resolve("@vitest/runner", importer) : null;
      },
    },
  ],
  output: {
    dir: DIR,
    chunkFileNames: ({ name }) => (name === "spec-runner" ? "[name].js" : "packages/[name].js"),
    comments: false,
    // Failures name the classes of errors.
    keepNames: true,
  },
});
writeNotices(DIR, output);
