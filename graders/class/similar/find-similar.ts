import { existsSync, readFileSync } from "node:fs";
import { relative } from "node:path";
import { specFiles } from "../../katas/catalog/families.ts";
import { modulesIn } from "../../katas/catalog/paths.ts";
import { withSlashes } from "../../files/canonical-path.ts";
import type { Kata } from "../../model/kata.ts";
import type { SimilarPair } from "../class-state.ts";
import { likeness, shapesIgnoring } from "./likeness.ts";

/** One submission's code for a kata. */
export interface Authored {
  readonly student: string;
  readonly source: string;
}

/** The limit per student. Without it, forty copies of one file would be 780 pairs. */
const MAX_MATCHES = 3;
const ORDER = ["identical", "renamed", "near-identical"];

/** Compares submissions with each other, with the kata's solutions, and with the models in its spec. */
export function findSimilar(kata: Kata, submitted: readonly Authored[]): SimilarPair[] {
  const shapeOf = shapesIgnoring(readFileSync(kata.paths.stub, "utf8"));
  const students = submitted.map(({ student, source }) => ({ student, shape: shapeOf(source) }));
  const published = [kata.reference, ...kata.alternatives]
    .map(({ file }) => file)
    .concat(modulesIn(kata.paths.wrongDir), specFiles(kata.paths))
    .filter((file) => existsSync(file))
    .map((file) => ({
      student: withSlashes(relative(kata.root, file)),
      shape: shapeOf(readFileSync(file, "utf8")),
    }));

  const pairs = new Map<string, SimilarPair>();
  for (const one of students) {
    const closest = (others: typeof students, isPublished: boolean): SimilarPair[] =>
      others
        .flatMap((other) => {
          const found = other === one ? undefined : likeness(one.shape, other.shape);
          const names = { student: one.student, other: other.student };
          return found === undefined ? [] : { kata: kata.slug, ...names, isPublished, ...found };
        })
        .sort(closestFirst)
        .slice(0, isPublished ? 1 : MAX_MATCHES);
    for (const pair of [...closest(published, true), ...closest(students, false)]) {
      const key = JSON.stringify([pair.student, pair.other].sort());
      if (!pairs.has(key)) pairs.set(key, pair);
    }
  }
  return [...pairs.values()].sort(closestFirst);
}

function closestFirst(a: SimilarPair, b: SimilarPair): number {
  return ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind) || b.percent - a.percent;
}
