import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { PACKAGE_ROOT } from "../../../graders/files/index.ts";
import { finishBuild } from "../../workspace/finish-build.ts";

/* Reads what the build has made for browsers. Most scripts are stored as `<name>.gz`. */

type BuiltFolder = "app" | "site";

export function builtNames(folder: BuiltFolder): string[] {
  finishBuild();
  return readdirSync(join(PACKAGE_ROOT, "dist", folder))
    .map((name) => name.replace(/\.gz$/, ""))
    .toSorted();
}

export function readBuiltFile(folder: BuiltFolder, name: string): Buffer {
  const file = join(PACKAGE_ROOT, "dist", folder, name);
  return existsSync(file) ? readFileSync(file) : gunzipSync(readFileSync(`${file}.gz`));
}

export function builtFiles(folder: BuiltFolder): [name: string, content: Buffer][] {
  return builtNames(folder).map((name) => [name, readBuiltFile(folder, name)]);
}
