import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { filesUnder } from "../../../graders/files/files-under.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { importsOf, isProvidedBy } from "./imports-of.ts";

const { dependencies, devDependencies, optionalDependencies } = JSON.parse(
  readFileSync(join(PACKAGE_ROOT, "package.json"), "utf8"),
) as Record<"dependencies" | "devDependencies" | "optionalDependencies", Record<string, string>>;

test("users get the compiler that builds kata, on each of its platforms", () => {
  const manifest = readFileSync(join(PACKAGE_ROOT, "node_modules/typescript/package.json"), "utf8");
  expect(optionalDependencies).toEqual(JSON.parse(manifest).optionalDependencies);
});

// knip reports the packages that nothing imports, but did not notice that vite was undeclared.
test("package.json declares every package that the sources import, even for types only", () => {
  const declared = ["kata", ...Object.keys({ ...dependencies, ...devDependencies })];
  const undeclared = ["cli", "graders", "katas", "solutions", "spec", "templates"]
    .flatMap((tree) => filesUnder(join(PACKAGE_ROOT, tree)))
    .filter((file) => /\.m?[jt]s$/.test(file) && !/[/\\](fixtures|released|peers)[/\\]/.test(file))
    .flatMap((file) =>
      importsOf(file)
        .filter((id) => !id.startsWith(".") && !isProvidedBy(declared, id))
        .map((id) => `${file} imports ${id}`),
    );
  expect(undeclared).toEqual([]);
});
