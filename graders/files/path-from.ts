import { pathBelow } from "./canonical-path.ts";

/** A path as the user would type it: relative if it is inside the current folder. */
export function pathFrom(cwd: string, file: string): string {
  const path = pathBelow(cwd, file) ?? file;
  return path === "" ? "." : path;
}
