import { homedir } from "node:os";
import { join } from "node:path";
import type { CliContext } from "../context.ts";

/** The folder for what kata remembers about the user, whichever workspace they are in. */
export function userStateFolder({ env }: CliContext): string {
  return join(env["XDG_STATE_HOME"] || join(homedir(), ".local", "state"), "kata");
}
