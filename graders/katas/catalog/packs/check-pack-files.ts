import { lstatSync, readdirSync, type Stats } from "node:fs";
import { join, relative } from "node:path";
import { isSystemFile } from "../../../files/system-files.ts";
import { MAX_BYTES, MAX_COUNT, formatLimit } from "../../../model/input-limits.ts";
import { KataError } from "../../../model/kata-error.ts";
import type { Pack } from "../../../model/pack.ts";
import { packFolders } from "../paths.ts";

/**
 * Checks the metadata of every pack file that kata may read, without opening any. No file may point
 * outside the pack, hang a reader or exhaust its memory.
 * @throws KataError `pack-layout`, `pack-unsafe` or `pack-too-large`.
 */
export function checkPackFiles({ root, namespace, isForStudents }: Pack): void {
  let count = 0;
  const visit = (path: string): void => {
    const file = relative(root, path);
    const refuse = (why: string): KataError =>
      new KataError("pack-unsafe", { namespace, file, why });
    const stats: Stats | undefined = lstatSync(path, { throwIfNoEntry: false });
    if (stats === undefined)
      throw new KataError("pack-layout", { namespace, why: `${file}/ is missing` });
    if (stats.isSymbolicLink()) throw refuse("is a link, which may lead out of the pack");
    if (stats.isDirectory()) {
      for (const name of readdirSync(path)) {
        if (isSystemFile(name) && lstatSync(join(path, name)).isFile()) continue;
        // Names are printed and used in import statements.
        if (!/^\w[\w.-]*$/.test(name)) {
          const shown = JSON.stringify(join(file, name));
          const why =
            "has an invalid name: it may contain only letters, digits, dots, dashes and underscores";
          throw new KataError("pack-unsafe", { namespace, file: shown, why });
        }
        visit(join(path, name));
      }
      return;
    }
    if (!stats.isFile()) throw refuse("is neither a file nor a folder");
    count += 1;
    const tooLarge = (what: string): KataError =>
      new KataError("pack-too-large", { namespace, what });
    if (stats.size > MAX_BYTES.packFile) {
      throw tooLarge(
        `${file} has ${stats.size} bytes; the limit is ${formatLimit(MAX_BYTES.packFile)}`,
      );
    }
    if (count > MAX_COUNT.packFiles)
      throw tooLarge(`it has more than ${MAX_COUNT.packFiles} files`);
  };
  for (const folder of packFolders(root)) {
    if (isForStudents && relative(root, folder) === "solutions") {
      if (lstatSync(folder, { throwIfNoEntry: false }) === undefined) continue;
      throw new KataError("pack-changed", { namespace, why: "it has a folder solutions/" });
    }
    visit(folder);
    if (!lstatSync(folder).isDirectory()) {
      const why = `${relative(root, folder)} is not a folder`;
      throw new KataError("pack-layout", { namespace, why });
    }
  }
}
