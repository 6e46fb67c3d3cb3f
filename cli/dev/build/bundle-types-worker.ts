import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { build, type RolldownOutput } from "rolldown";
import { ATTEMPT_GLOBALS, BUILT } from "../../../graders/katas/catalog/paths.ts";
import { withSlashes } from "../../../graders/files/canonical-path.ts";

const STANDARD_LIBRARY = /^lib\.(es5|es201\d|es202[0-3]|decorators)\.(.+\.)?d\.ts$/;

/** Writes the editor's compiler, and the declarations that an attempt can use. */
export function bundleTypesWorker(dir: string): Promise<RolldownOutput> {
  const declarations = [
    ["/globals.d.ts", readFileSync(ATTEMPT_GLOBALS, "utf8")],
    ...filesIn("node_modules/typescript-6/lib", STANDARD_LIBRARY, "/lib"),
    ...filesIn(dirname(BUILT.kitTypes), /^(?!.*protocols).*\.d\.ts$/, "/kit"),
  ];
  writeFileSync(join(dir, "declarations.json"), JSON.stringify(declarations));
  return build({
    input: "cli/app/pages/katas/editor/types-worker.ts",
    platform: "browser",
    // Tree shaking and compression take seconds on the compiler, and save little.
    treeshake: false,
    output: { dir, format: "iife", minify: { compress: false, mangle: true }, comments: false },
  });
}

function filesIn(folder: string, pattern: RegExp, shownAs: string): string[][] {
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((name) => pattern.test(name))
    .map((name) => [`${shownAs}/${withSlashes(name)}`, readFileSync(join(folder, name), "utf8")]);
}
