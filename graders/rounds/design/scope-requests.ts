import { coreOf } from "../../designs/task/core-parts.ts";
import type { System } from "../../designs/task/system.ts";

/** The IDs of the requests that a mock interview requires. */
export function scopeRequests({ design }: System): string[] {
  return design === undefined ? [] : coreOf(design);
}
