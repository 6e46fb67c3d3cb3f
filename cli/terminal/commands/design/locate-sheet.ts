import { join, resolve } from "node:path";
import { plainSlug } from "../../../../graders/designs/index.ts";
import { isFile, isSamePath } from "../../../../graders/files/index.ts";

/** The file that was named, or the worksheet of the system that was. */
export function locateSheet(cwd: string, workspace: string, target: string): string {
  const file = resolve(cwd, target);
  if (isFile(file)) return file;
  const slug = plainSlug(workspace, target);
  return /^[a-z0-9-]+$/.test(slug) ? join(workspace, "worksheets", `${slug}.md`) : file;
}

/** Any other file may be somebody else's work. */
export function isOwnSheet(workspace: string, system: string, file: string): boolean {
  return isSamePath(file, join(workspace, "worksheets", `${system}.md`));
}
