/**
 * @design Uses no randomness: scores the nodes by their work so far, and drops after all copies.
 */
import type { Random } from "kata/kit";
import type { Action } from "../../../../katas/storage/block-placement/stub.ts";

const FAR_WORSE = 1e9;

export function planRepairs(
  racks: ReadonlyMap<string, string>,
  blocks: ReadonlyMap<string, readonly string[]>,
  _random: Random,
): Action[] {
  const work = new Map<string, number>();
  const choose = (nodes: string[], isGood: (node: string) => boolean): string => {
    const cost = (node: string): number => (work.get(node) ?? 0) + (isGood(node) ? 0 : FAR_WORSE);
    const best = nodes.reduce((a, b) => (cost(b) < cost(a) ? b : a));
    work.set(best, (work.get(best) ?? 0) + 1);
    return best;
  };
  const hasTwoRacks = new Set(racks.values()).size > 1;
  const byUrgency: Action[][] = [];
  const drops: Action[] = [];

  for (const [block, known] of blocks) {
    const live = known.filter((node) => racks.has(node));
    if (live.length === 0) continue;
    const copies = (byUrgency[live.length] ??= []);
    for (;;) {
      const used = new Set(live.map((node) => racks.get(node)));
      const needsRack = hasTwoRacks && used.size === 1;
      if (!needsRack && live.length >= Math.min(3, racks.size)) break;
      const free = [...racks.keys()].filter((node) => !live.includes(node));
      const to = choose(free, (node) => used.has(racks.get(node)) !== needsRack);
      const from = choose(live, (node) => racks.get(node) === racks.get(to));
      copies.push({ type: "copy", block, from, to });
      live.push(to);
    }
    const elsewhere = live.find((node) => racks.get(node) !== racks.get(live[0]!));
    const keepersFirst = [...new Set([live[0]!, elsewhere ?? live[0]!, ...live])];
    for (const node of keepersFirst.slice(3)) drops.push({ type: "drop", block, node });
  }
  return [...byUrgency.flat(), ...drops];
}
