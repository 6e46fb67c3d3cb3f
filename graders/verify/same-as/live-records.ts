import type { EqualSpec } from "../../content/model/kata-manifest.ts";

/** The `sameAs` records that lead to this spec hash, directly or through later ones. Oldest first. */
export function liveRecords(records: readonly EqualSpec[], specHash: string): EqualSpec[] {
  const live: EqualSpec[] = [];
  for (const record of records.toReversed()) {
    if (record.as === specHash || live.some((later) => later.specHash === record.as)) {
      live.unshift(record);
    }
  }
  return live;
}
