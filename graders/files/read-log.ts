import { readFileSync } from "node:fs";
import type { Context } from "../model/context.ts";
import { plural } from "../model/plural.ts";
import { describeFileError } from "./describe-file-error.ts";

type WithStderr = Pick<Context, "stderr">;

/**
 * The entries of a file that `appendLine` wrote, oldest first. A torn line, or a file that cannot be
 * read, is a warning and never fatal.
 * @param parse returns undefined for a damaged line
 */
export function readLog<Entry>(
  ctx: WithStderr,
  file: string,
  parse: (line: string) => Entry | undefined,
): Entry[] {
  const entries: Entry[] = [];
  const damaged: number[] = [];
  readText(ctx, file)
    .split("\n")
    .forEach((text, index) => {
      if (text.trim() === "") return;
      const entry = parse(text.trim());
      if (entry === undefined) damaged.push(index + 1);
      else entries.push(entry);
    });
  if (damaged.length > 0) {
    const which = plural(damaged.length, "line");
    const shown = damaged.slice(0, 5).join(", ") + (damaged.length > 5 ? ", …" : "");
    ctx.stderr.write(`Warning: ${which} ${shown} of ${file} cannot be read, skipped.\n`);
  }
  return entries;
}

function readText(ctx: WithStderr, file: string): string {
  try {
    return readFileSync(file).toString();
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code !== "ENOENT" && code !== "ENOTDIR") {
      ctx.stderr.write(`Warning: ${file} cannot be read: ${describeFileError(error)}.\n`);
    }
    return "";
  }
}
