import { sizeWithoutZone } from "../../calculate/use.ts";

/** What the loss of an availability zone leaves of a few machines, and so how busy they may be before it. */
export function zoneHeadroom(machines: number): { lost: number; maxUse: number } {
  const { copies: left } = sizeWithoutZone({ shards: 1, copies: machines });
  return { lost: machines - left, maxUse: left / machines };
}
