import { basename } from "node:path";
import {
  readCheckedFile,
  readCheckedSystem as compareAndRead,
} from "../../../../graders/designs/authoring/open/checked-system.ts";
import type { System } from "../../../../graders/designs/index.ts";
import { MOUNTS } from "../../../workspace/api/site-contents.ts";

/** Our own definitions cannot change on the site, so a page does not download their text to compare it. */
export function readCheckedSystem(file: string): System | undefined {
  const isBuiltIn = file.startsWith(`${MOUNTS.package}/`);
  return isBuiltIn ? readCheckedFile(basename(file, ".json"))?.system : compareAndRead(file);
}
