import { bundle, writeBundle } from "./bundle.ts";
import { licenseNotices, writeNotices } from "./bundled-packages.ts";
import type { Step } from "./step.mjs";

/*
 * Build step: bundles the spec worker and its runner into a few files that include the
 * harness, the kit and their packages.
 */
const DIR = "dist/graders/katas/grading/run";

export async function run(step: Step): Promise<void> {
  const files = await bundle(
    step,
    {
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
    },
    {
      chunkFileNames: ({ name }) => (name === "spec-runner" ? "[name].js" : "packages/[name].js"),
      comments: false,
      // Failures name the classes of errors.
      keepNames: true,
    },
  );
  writeBundle(step, DIR, files);
  writeNotices(step, DIR, licenseNotices(files));
}
