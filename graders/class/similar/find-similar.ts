import { existsSync, readFileSync } from "node:fs";
import { relative } from "node:path";
import { specFiles } from "../../katas/catalog/families.ts";
import { inLanguage } from "../../katas/catalog/in-language.ts";
import { modulesIn } from "../../katas/catalog/paths.ts";
import { withSlashes } from "../../files/canonical-path.ts";
import { decodeLossy } from "../../model/decode-text.ts";
import type { Kata } from "../../model/kata.ts";
import { type Language, languageOf } from "../../model/language.ts";
import type { SimilarPair } from "../class-state.ts";
import { closestPairs } from "./closest-pairs.ts";
import { likeness, shapesIgnoring } from "./likeness.ts";

/** One submission's code for a coding kata, or its worksheet for a design problem. */
export interface Authored {
  readonly student: string;
  readonly source: string;
}

/** Compares submissions with each other, with the kata's solutions, and with the models in its spec. */
export function findSimilar(
  kata: Kata,
  submitted: readonly Authored[],
  language: Language = "typescript",
): SimilarPair[] {
  const { stub, reference } = inLanguage(kata, language).paths;
  const shapeOf = shapesIgnoring(readFileSync(stub, "utf8"), language);
  const students = submitted.map(({ student, source }) => ({ student, shape: shapeOf(source) }));
  const published = [reference, ...kata.alternatives.map(({ file }) => file)]
    .concat(modulesIn(kata.paths.wrongDir), specFiles(kata.paths))
    .filter((file) => languageOf(file) === language && existsSync(file))
    .map((file) => ({
      student: withSlashes(relative(kata.root, file)),
      shape: shapeOf(decodeLossy(readFileSync(file))),
    }));
  return closestPairs(kata.slug, students, published, likeness);
}
