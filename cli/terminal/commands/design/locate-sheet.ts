import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { plainSlug } from "../../../../graders/designs/index.ts";
import { isFile, isSamePath } from "../../../../graders/files/index.ts";

/** The file that was named, or the worksheet of the system that was. */
export function locateSheet(cwd: string, workspace: string, target: string): string {
  const file = resolve(cwd, target);
  if (isFile(file)) return file;
  const slug = plainSlug(workspace, target);
  if (!/^[a-z0-9-]+$/.test(slug)) return file;
  const own = join(workspace, "worksheets", `${slug}.md`);
  // A folder that is named after a system does not hide its worksheet.
  return existsSync(file) && !existsSync(own) ? file : own;
}

/** Any other file may be somebody else's work. */
export function isOwnSheet(workspace: string, system: string, file: string): boolean {
  return isSamePath(file, join(workspace, "worksheets", `${system}.md`));
}
