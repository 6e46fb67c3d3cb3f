import { readFileSync } from "node:fs";
import type { Context } from "../model/context.ts";
import { plural } from "../model/plural.ts";
import { isCutOffJson } from "./cut-off-json.ts";
import { requireFile } from "./require-file.ts";
import { warnUnreadable } from "./warn-unreadable.ts";

type WithStderr = Pick<Context, "stderr">;

/** How many places in a damaged line are tried as the start of an entry. It bounds the time for a huge line. */
const MAX_STARTS = 200;

interface ParsedLog<Entry> {
  readonly bytes: Buffer;
  readonly entries: readonly Entry[];
  /** The numbers of the lines that cannot be read. */
  readonly damaged: readonly number[];
}

/** The last log that each parser has read. One command reads a log many times, and a year's has thousands of lines. */
const lastParsed = new WeakMap<object, ParsedLog<unknown>>();

/**
 * The entries of a file that `appendLine` wrote, oldest first. A damaged line, or a file that cannot be read, is a
 * warning and never fatal. Half a line is skipped silently: it was never saved, and there is nothing to repair.
 * @param parse returns undefined for a damaged line
 */
export function readLog<Entry>(
  ctx: WithStderr,
  file: string,
  parse: (line: string) => Entry | undefined,
): readonly Entry[] {
  const bytes = readBytes(ctx, file);
  const last = lastParsed.get(parse) as ParsedLog<Entry> | undefined;
  const log = last?.bytes.equals(bytes) === true ? last : parseLog(bytes, parse);
  lastParsed.set(parse, log);
  const { entries, damaged } = log;
  if (damaged.length > 0) {
    const which = plural(damaged.length, "line");
    const shown = damaged.slice(0, 5).join(", ") + (damaged.length > 5 ? ", …" : "");
    ctx.stderr.write(`Warning: ${which} ${shown} of ${file} cannot be read, skipped.\n`);
  }
  return entries;
}

function parseLog<Entry>(
  bytes: Buffer,
  parse: (line: string) => Entry | undefined,
): ParsedLog<Entry> {
  const entries: Entry[] = [];
  const damaged: number[] = [];
  for (const [index, text] of bytes.toString().split("\n").entries()) {
    // A power failure can leave NULs in place of the bytes that were not written.
    const line = text.replaceAll("\0", "").trim();
    if (line === "") continue;
    const entry = parse(line) ?? entryAfterHalfLine(line, parse);
    if (entry !== undefined) entries.push(entry);
    else if (!isCutOffJson(line)) damaged.push(index + 1);
  }
  return { bytes, entries, damaged };
}

/** The whole entry that another process has appended right behind half a line, if any. */
function entryAfterHalfLine<Entry>(
  line: string,
  parse: (line: string) => Entry | undefined,
): Entry | undefined {
  let start = 0;
  for (let tries = 0; tries < MAX_STARTS; tries += 1) {
    start = line.indexOf('{"', start + 1);
    if (start < 0) return undefined;
    const entry = parse(line.slice(start));
    if (entry !== undefined && isCutOffJson(line.slice(0, start))) return entry;
  }
  return undefined;
}

function readBytes(ctx: WithStderr, file: string): Buffer {
  try {
    requireFile(file);
    return readFileSync(file);
  } catch (error) {
    warnUnreadable(ctx, file, error);
    return Buffer.alloc(0);
  }
}
