import { readFileSync } from "node:fs";
import type { Context } from "../model/context.ts";
import { plural } from "../model/plural.ts";
import { requireFile } from "./require-file.ts";
import { warnUnreadable } from "./warn-unreadable.ts";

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
    requireFile(file);
    return readFileSync(file).toString();
  } catch (error) {
    warnUnreadable(ctx, file, error);
    return "";
  }
}
