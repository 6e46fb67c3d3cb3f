import { isInside, type Pack } from "../../graders/index.ts";
import type { CliContext } from "../context.ts";

/** Whether the user works inside this pack's folder, as its author does. */
export function isOwnPack(
  { cwd }: Pick<CliContext, "cwd">,
  { root, isForStudents }: Pack,
): boolean {
  return !isForStudents && isInside(root, cwd);
}
