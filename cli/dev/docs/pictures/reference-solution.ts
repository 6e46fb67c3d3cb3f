import { readFileSync } from "node:fs";
import { join } from "node:path";
import { transformSync } from "rolldown/utils";
import { PACKAGE_ROOT } from "../../../../graders/files/package-root.ts";

/**
 * Loads the reference solution of `<chapter>/<slug>`, which may import only types. Solutions are not
 * compiled into dist, so the caller declares the few exports that it uses.
 */
export async function loadReference<Exports>(kata: string): Promise<Exports> {
  const file = join(PACKAGE_ROOT, "solutions", kata, "solution.ts");
  const { code } = transformSync(file, readFileSync(file, "utf8"));
  return (await import(`data:text/javascript,${encodeURIComponent(code)}`)) as Exports;
}
