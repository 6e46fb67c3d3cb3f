import type { Fix } from "./walk-through.ts";

/* Shuffles a stage's fixes deterministically, so that the order is the same on every visit. */

/** Positions for the kept fix, one per stage, taken modulo the number of fixes. Six divides evenly by two and three. */
const PLACES = [0, 1, 2, 3, 4, 5];

/** The position of a stage's kept fix, spread evenly over the stages of a walk-through. */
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

/** The 32-bit FNV-1a hash of a text. */
function hashOf(text: string): number {
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(text)) hash = Math.imul(hash ^ byte, 0x01000193);
  return hash >>> 0;
}
