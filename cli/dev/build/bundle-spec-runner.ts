import { isAbsolute } from "node:path";
import { build } from "rolldown";

/* Build step: replaces the compiled spec runner with one file that includes the harness and the kit. */
await build({
  input: "graders/grading/run/spec-runner.ts",
  platform: "node",
  plugins: [
    {
      name: "packages",
      resolveId(id, importer = "", { isEntry }) {
        if (isEntry || id.startsWith(".") || isAbsolute(id)) return null;
        // The harness needs only `describe` and `test`, which vitest takes from its runner.
        const isForHarness = id === "vitest" && importer.endsWith("define-spec.ts");
        return { id: isForHarness ? "@vitest/runner" : id, external: true };
      },
    },
  ],
  // Failures name the classes of errors.
  output: {
    file: "dist/graders/grading/run/spec-runner.js",
    codeSplitting: false,
    keepNames: true,
  },
});
