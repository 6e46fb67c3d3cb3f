import { existsSync, readdirSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { isSystemFile } from "../../../files/system-files.ts";
import { STATE } from "../../../records/workspace.ts";
import { readSheetFile } from "../../../rounds/design/interview-folder.ts";
import { detailsFile, isDetailsFile, isMainFile } from "./file-names.ts";
import { type LeftOut, readMemberFile } from "./read-member-file.ts";

/** Where a member's work is: in a share, in a zip, or in a workspace that was unzipped. */
export interface MemberFile {
  readonly file: string;
  readonly kind: "share" | "zip" | "workspace";
}

const WHY = {
  sheet: "it is one sheet, not a share, so open it by itself or ask its owner for a share",
  archive: "kata reads only zip archives",
  loneDetails: "it is only half of a share, and its .kata.json file is missing",
  folder: "it is a folder, so move the shares in it up to the group's folder",
};

/**
 * The members' files among these files and in these folders. Whatever a member may have meant as a
 * share, and is none, is returned as left out.
 */
export function findMemberFiles(paths: readonly string[]): {
  found: MemberFile[];
  leftOut: LeftOut[];
} {
  const entries = paths.flatMap((path) =>
    isFolder(path)
      ? namesIn(path).map((name) => ({ file: join(path, name), isNamed: false }))
      : { file: withMainFile(path), isNamed: true },
  );
  const paired = new Set(entries.map(({ file }) => detailsFile(file)));
  const all = [...new Map(entries.map((it) => [it.file, it])).values()]
    .filter(({ file }) => !paired.has(file))
    .flatMap(({ file, isNamed }) => classify(file, isNamed) ?? []);
  return {
    found: all.filter((it) => "kind" in it),
    leftOut: all.filter((it) => "why" in it),
  };
}

/** Naming a share's details names the share. */
function withMainFile(path: string): string {
  const main = path.replace(/\.kata-details(?=\.json$)/, ".kata");
  return existsSync(main) ? main : path;
}

function classify(file: string, isNamed: boolean): MemberFile | LeftOut | undefined {
  const name = basename(file);
  if (isFolder(file) && !isMainFile(name)) {
    if (existsSync(join(file, STATE))) return { file, kind: "workspace" };
    return namesIn(file).some(isMainFile) ? { file, why: WHY.folder } : undefined;
  }
  if (/\.zip$/i.test(name)) return { file, kind: "zip" };
  if (/\.(7z|rar|tar|t?gz)$/i.test(name)) return { file, why: WHY.archive };
  if (isDetailsFile(name)) return { file, why: WHY.loneDetails };
  if (/\.md$/i.test(name) && /^kata-worksheet:/m.test(readSheetFile(file) ?? ""))
    return { file, why: WHY.sheet };
  const isShare =
    isNamed || isMainFile(name) || (/\.(json|txt)$/i.test(name) && readMemberFile(file).content);
  return isShare ? { file, kind: "share" } : undefined;
}

/** None if the folder cannot be read. */
export function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder)
      .filter((name) => !name.startsWith(".") && !isSystemFile(name))
      .toSorted();
  } catch {
    return [];
  }
}

function isFolder(path: string): boolean {
  try {
    return statSync(path).isDirectory();
  } catch {
    return false;
  }
}
