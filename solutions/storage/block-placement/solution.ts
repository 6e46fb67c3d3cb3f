/**
 * Takes the blocks by urgency, copies each until it is safe, and then drops what is left over.
 *
 * Invariant: a drop leaves at least three replicas, and as many racks as the block needs.
 * Cost: O(b log b) time for b blocks, and O(nodes) for each copy.
 */
import type { Random } from "kata/kit";
import type { Action } from "../../../katas/storage/block-placement/stub.ts";

const REPLICAS = 3;

export function planRepairs(
  racks: ReadonlyMap<string, string>,
  blocks: ReadonlyMap<string, readonly string[]>,
  random: Random,
): Action[] {
  const nodes = [...racks.keys()];
  const countRacks = (list: string[]): number => new Set(list.map((it) => racks.get(it))).size;
  const inRackOf = (node: string, list: string[]): string[] =>
    list.filter((other) => racks.get(other) === racks.get(node));
  const pick = (preferred: string[], fallback: string[]): string => {
    const list = preferred.length > 0 ? preferred : fallback;
    return list[Math.floor(random.next() * list.length)]!;
  };
  const wanted = Math.min(REPLICAS, nodes.length);
  const wantedRacks = Math.min(2, countRacks(nodes));

  const queue = [...blocks]
    .map(([block, known]) => ({ block, holders: known.filter((node) => racks.has(node)) }))
    .filter(({ holders }) => holders.length > 0)
    .toSorted((a, b) => a.holders.length - b.holders.length);

  const actions: Action[] = [];
  for (const { block, holders } of queue) {
    while (holders.length < wanted || countRacks(holders) < wantedRacks) {
      const free = nodes.filter((node) => !holders.includes(node));
      const near = free.filter((node) => inRackOf(node, holders).length > 0);
      const far = free.filter((node) => inRackOf(node, holders).length === 0);
      const to = pick(countRacks(holders) < wantedRacks ? far : near, free);
      const from = pick(inRackOf(to, holders), holders);
      actions.push({ type: "copy", block, from, to });
      holders.push(to);
    }
    while (holders.length > REPLICAS) {
      const crowded = holders.filter((node) => inRackOf(node, holders).length > 1);
      const node = pick(crowded, holders);
      actions.push({ type: "drop", block, node });
      holders.splice(holders.indexOf(node), 1);
    }
  }
  return actions;
}
