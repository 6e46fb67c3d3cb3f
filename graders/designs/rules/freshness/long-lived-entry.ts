import type { Stored } from "../../calculate/blueprint.ts";
import type { Hop } from "../../design/design.ts";

/** A cache entry that outlives its data's staleness limit, unless a write invalidates it. */
export interface LongLivedEntry {
  readonly read: Hop;
  /** The data that the entry holds, or is derived from. */
  readonly data: string;
  readonly fresh: NonNullable<Stored["fresh"]>;
  readonly ttl: string | undefined;
  readonly ageSeconds: number;
  readonly limitSeconds: number;
}
