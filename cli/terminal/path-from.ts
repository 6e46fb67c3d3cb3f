import { pathBelow } from "../../graders/index.ts";

/** A path as the user would type it here: relative when it lies below the current folder. */
export function pathFrom(cwd: string, file: string): string {
  const path = pathBelow(cwd, file) ?? file;
  return path === "" ? "." : path;
}
