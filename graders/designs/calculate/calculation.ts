import { type Box, capacityOf } from "../design/design.ts";
import type { Blueprint } from "./blueprint.ts";
import { type Cost, costsOf } from "./cost.ts";
import type { Load, Loads } from "./load.ts";
import { type EventLoads, eventLoadsOf, sizeBoxes } from "./size-boxes.ts";
import { type Size, type Use, useOf } from "./use.ts";

/** A blueprint with its loads, sizes and costs. */
export interface Calculation {
  readonly blueprint: Blueprint;
  readonly loads: EventLoads;
  /** Of the boxes that have machines and that some path reaches. */
  readonly sizes: ReadonlyMap<Box, Size>;
  readonly costs: ReadonlyMap<Box, Cost>;
}

export interface BoxUse {
  readonly box: Box;
  readonly size: Size;
  readonly load: Readonly<Load>;
  readonly use: Use;
}

/** Of one machine. Where a gateway does the work, sizing the admin service teaches nothing. */
const TRIVIAL_SHARE = 0.001;

export function calculate(blueprint: Blueprint): Calculation {
  const loads = eventLoadsOf(blueprint);
  const used = new Set(
    blueprint.routes.flatMap(({ hops }) => hops.flatMap(({ from, to }) => [from, to])),
  );
  // An unused box is billed only if its size is stated.
  const isBilled = (box: Box): boolean => used.has(box) || box.copies !== undefined;
  const all = new Map([...sizeBoxes(blueprint, loads)].filter(([box]) => isBilled(box)));
  const sizes = new Map([...all].filter(([box]) => used.has(box)));
  return { blueprint, loads, sizes, costs: costsOf(blueprint, all) };
}

/** Fullest first. */
export function usesOf(
  { sizes }: Calculation,
  loads: Loads,
  resize = (size: Size): Size => size,
): BoxUse[] {
  return [...sizes]
    .flatMap(([box, whole]) => {
      const [load, size] = [loads.get(box), resize(whole)];
      return load === undefined ? [] : [{ box, size, load, use: useOf(box, load, size) }];
    })
    .toSorted((a, b) => b.use.share - a.use.share);
}

/** The boxes that the candidate must size: the stores of the task's data, and the busiest that runs code. */
export function boxesToSize(calculation: Calculation): Box[] {
  const { blueprint, loads, sizes } = calculation;
  const [busiest] = usesOf(calculation, loads.peak, () => ({ shards: 1, copies: 1 })).filter(
    ({ box, use }) =>
      capacityOf(box).role === "logic" &&
      (blueprint.edition.settings.sizesIdleService || use.share > TRIVIAL_SHARE),
  );
  const holdsData = (box: Box): boolean =>
    [...blueprint.heldBy(box).keys()].some((name) => blueprint.data(name).isListed);
  return [...sizes.keys()].filter(
    (box) => box === busiest?.box || (capacityOf(box).role === "store" && holdsData(box)),
  );
}
