import { basename } from "node:path";
import {
  readCheckedFile,
  readCheckedSystem as compareAndRead,
} from "../../../../graders/designs/authoring/open/checked-system.ts";
import type { System } from "../../../../graders/designs/index.ts";
import { MOUNTS } from "../../../workspace/api/site-contents.ts";

export { readCheckedFile };

/**
 * Reads a checked definition. Built-in ones cannot change on the site, so it skips downloading their text to
 * compare.
 */
export function readCheckedSystem(file: string): System | undefined {
  const isBuiltIn = file.startsWith(`${MOUNTS.package}/`);
  const checked = isBuiltIn ? readCheckedFile(basename(file, ".json")) : undefined;
  return checked === undefined ? compareAndRead(file) : checked.system;
}
