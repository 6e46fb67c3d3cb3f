import type { OpenItem } from "./open-items.ts";

const RUN_CHECK = "run.";

/** The ID of the challenge whose scenarios a check runs. Undefined for any other check. */
export function testedChallenge(check: string): string | undefined {
  return check.startsWith(RUN_CHECK) ? check.slice(RUN_CHECK.length) : undefined;
}

/** Whether an item asks for something that kata needs to run a challenge's scenarios, such as a starting value. */
export function isOpenPoint({ findings }: OpenItem): boolean {
  return findings.some((it) => it.isQuestion === true && testedChallenge(it.check) !== undefined);
}
