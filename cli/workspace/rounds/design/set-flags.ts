import type { Overrides } from "../../../../graders/designs/index.ts";
import { shellWord } from "../../../../graders/files/index.ts";

/** `dau=100M`, for each override. */
export function setPairs(overrides: Overrides): string[] {
  return Object.entries(overrides).map(([name, value]) => `${name}=${value}`);
}

/** The `--set` flags to append to a command, each after a space. */
export function setFlags(overrides: Overrides): string {
  return setPairs(overrides)
    .map((pair) => ` --set ${shellWord(pair)}`)
    .join("");
}
