import type { Fix } from "./walk-through.ts";

/* The order of fixes looks random, and is the same on every visit. */

/** One for each stage. Six can be shared evenly among two fixes, or three. */
const PLACES = [0, 1, 2, 3, 4, 5];

/** Where the kept fix of a stage goes. Within one walk-through, no place is favored. */
export function keptPlace(system: string, stage: number): number {
  const order = PLACES.toSorted((a, b) => hashOf(`${a} ${system}`) - hashOf(`${b} ${system}`));
  return order[stage % order.length] ?? 0;
}

export function shuffled(fixes: readonly Fix[], place: number): Fix[] {
  const kept = fixes.filter(({ outcome }) => outcome === "kept");
  return fixes
    .filter((fix) => !kept.includes(fix))
    .toSorted((a, b) => hashOf(a.id) - hashOf(b.id))
    .toSpliced(place % fixes.length, 0, ...kept);
}

/** FNV-1a */
function hashOf(text: string): number {
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(text)) hash = Math.imul(hash ^ byte, 0x01000193);
  return hash >>> 0;
}
