import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { PACKAGE_ROOT } from "../../files/package-root.ts";
import { exampleTestsFor } from "../../katas/catalog/example-tests.ts";
import type { KataOnDisk } from "../../katas/catalog/read-index.ts";
import { attemptName } from "../../model/attempt-names.ts";
import { languageOf } from "../../model/language.ts";
import { EXAMPLE_TESTS } from "../workspace.ts";

/**
 * An attempt's example tests, and the modules that the user's own Python needs to run them.
 * @param part the tests to hand out, if not all of them
 */
export function testFiles(
  { slug, paths }: KataOnDisk,
  part?: string,
): [name: string, text: string][] {
  if (!existsSync(paths.examples)) return [];
  const language = languageOf(paths.stub);
  const attempt = attemptName(slug, language);
  const tests = part ?? exampleTestsFor(paths, `./${attempt}`);
  if (language === "typescript") return [[EXAMPLE_TESTS, tests]];
  const modules = ["kata_kit.py", ...(tests.includes("kata_fakes") ? ["kata_fakes.py"] : [])];
  return [
    [`test_${attempt}`, tests],
    ...modules.map((name): [string, string] => [
      name,
      readFileSync(join(PACKAGE_ROOT, "templates/attempt", name), "utf8"),
    ]),
  ];
}
