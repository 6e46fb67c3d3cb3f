import { isInside } from "../../files/canonical-path.ts";
import type { Context } from "../../model/context.ts";
import type { Pack } from "../../model/pack.ts";

/** Whether the user works inside this pack's folder, as its author does. */
export function isOwnPack({ cwd }: Pick<Context, "cwd">, { root, isForStudents }: Pack): boolean {
  return !isForStudents && isInside(root, cwd);
}
