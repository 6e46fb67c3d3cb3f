import type { KataPaths } from "../../model/kata.ts";
import type { Language } from "../../model/language.ts";
import { offersPython, pythonPaths } from "./python-paths.ts";

/**
 * The kata as a candidate reads it, if it offers the language. `languageOf(paths.stub)` then tells
 * which language that is. The grader takes the original kata, whatever the attempt's language.
 */
export function inLanguage<Kata extends { readonly paths: KataPaths }>(
  kata: Kata,
  language: Language,
): Kata {
  if (language === "typescript" || !offersPython(kata.paths)) return kata;
  const { statement, stub, examples, reference } = pythonPaths(kata.paths);
  return { ...kata, paths: { ...kata.paths, statement, stub, examples, reference } };
}
