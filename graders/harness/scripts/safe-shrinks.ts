import { type Domain, valuesOf } from "./domain.ts";
import { domainsOf, type Recipe } from "./recipe.ts";
import type { CallScript, Step } from "./step.ts";

/*
 * Which smaller scripts the statement allows. The calls of a recipe are allowed in any order, with any
 * of their values and under any setup. A story is known to be allowed only as its author wrote it.
 */

/** For a generated script: a renamed key must belong to the domain of each argument that has it. */
export function staysInRecipe(recipe: Recipe, script: CallScript, smaller: CallScript): boolean {
  if (smaller.steps.length < script.steps.length) return true;
  return smaller.steps.every((step, index) => {
    const { args: before } = script.steps[index]!;
    const isKept = (i: number): boolean => Object.is(step.args[i], before[i]);
    return (domainsOf(recipe, step) ?? []).every(
      (domain, i) => domain.role !== "key" || isKept(i) || isKeyOf(domain, step.args[i]),
    );
  });
}

function isKeyOf(domain: Domain, key: unknown): boolean {
  const isFree = domain.isAnyString === true && typeof key === "string" && key !== "";
  return isFree || valuesOf(domain).includes(key);
}

/**
 * For a story: it may only lose steps, because its setup, arguments and times may depend on each other.
 * A step that relies on earlier steps keeps all of them.
 */
export function staysInStory(recipe: Recipe, story: CallScript, smaller: CallScript): boolean {
  if (smaller.steps.length === story.steps.length) return false;
  const firstChange = smaller.steps.findIndex((step, index) => step !== story.steps[index]);
  return firstChange < 0 || lastDependentStep(recipe, smaller.steps) < firstChange;
}

/**
 * The index of the last step that the recipe avoids on purpose, or -1: it repeats what should be new in
 * each call, or has a number beyond the edges. Only the state that it meets can make such a step valid.
 */
function lastDependentStep(recipe: Recipe, steps: readonly Step[]): number {
  const used = new Set<unknown>();
  let last = -1;
  for (const [index, step] of steps.entries()) {
    for (const [i, domain] of (domainsOf(recipe, step) ?? []).entries()) {
      const value = step.args[i];
      const isNewInEachCall = domain.role === "id" || domain.role === "number";
      if (isNewInEachCall ? used.has(value) : isBeyondEdges(domain, value)) last = index;
      if (isNewInEachCall) used.add(value);
    }
  }
  return last;
}

/** A plain list has no edges, and so says nothing about limits. */
function isBeyondEdges({ role, usual, edges }: Domain, value: unknown): boolean {
  if (typeof value !== "number" || role !== undefined || edges.length === 0) return false;
  const numbers = [...usual, ...edges].filter((it) => typeof it === "number");
  return value < Math.min(...numbers) || value > Math.max(...numbers);
}
