import { readFileSync } from "node:fs";
import type { KataLevel } from "../../../model/kata-manifest.ts";
import type { KataPaths } from "../../../model/kata.ts";

/**
 * A kata's levels; most have none. Indexing validated the manifest, so the schema is not loaded.
 */
export function readLevels({ manifest }: KataPaths): readonly KataLevel[] {
  const { levels = [] } = JSON.parse(readFileSync(manifest, "utf8").replace(/^\uFEFF/, "")) as {
    readonly levels?: readonly (Omit<KataLevel, "methods"> & { methods?: string[] })[];
  };
  return levels.map((level) => ({ methods: [], ...level }));
}
