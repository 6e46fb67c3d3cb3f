import type { Blueprint } from "../../calculate/blueprint.ts";
import { chainOf, type Step } from "../../model/design.ts";
import { hasOneOwner, keyIn, routeOf } from "../../model/routes.ts";
import type { Instruction } from "./program.ts";
import type { ResolvedSource } from "./resolve-source.ts";

/**
 * The wait for a step's box, if that box handles its calls in order: it is a single writer, or it reads a queue that
 * is partitioned by a key. Calls wait only for those with the same key. If the key is no input, all calls wait.
 */
export function ownerOf(
  blueprint: Blueprint,
  source: ResolvedSource,
  step: Step,
): Instruction | undefined {
  const box = step.from;
  const arrival = chainOf(step).find(({ from, to }) => to === box && from !== box);
  const route =
    step.attributes.route ?? (arrival && routeOf(blueprint.design, source.steps, arrival));
  const key = keyIn(route);
  const isWriter = blueprint.steps.some(
    ({ from, attributes, stated = attributes }) => from === box && stated.guard === "owner",
  );
  const isPartition = arrival?.from.kind === "queue" && key !== undefined;
  if (!isPartition && (!isWriter || (route === "any" && !hasOneOwner(box)))) return undefined;
  const input = key === undefined || hasOneOwner(box) ? undefined : source.names.inputNamed(key);
  return {
    op: "owner",
    box: box.name,
    key: input === undefined ? undefined : { kind: "param", name: input },
  };
}
