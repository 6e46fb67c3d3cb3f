import { seededNumber } from "../choose-follow-up.ts";
import type { Session } from "../session.ts";

/** The index of the twist that is yet to come. A session has at most one, and its seed decides which. */
export function chooseTwist({ system, setup, twist }: Session): number | undefined {
  if (twist !== undefined || system.twists.length === 0) return undefined;
  return seededNumber(setup.seed, "twist") % system.twists.length;
}
