import { existsSync } from "node:fs";
import { join } from "node:path";
import { z } from "zod";
import { hasEarlierFormat } from "../../../graders/designs/index.ts";
import {
  cannotWrite,
  canonicalPath,
  describeFileError,
  isInside,
  readInput,
  replaceChosenFile,
  replaceFile,
  requireFile,
  saveFile,
  withCrlf,
  withLf,
} from "../../../graders/files/index.ts";
import {
  decodeText,
  formatLimit,
  hasByteOrderMark,
  KataError,
} from "../../../graders/model/index.ts";
import { STATE, warnIfReadOnly, warnOfUnreadableWork } from "../../../graders/records/index.ts";
import { olderDesignsCounter } from "../../../graders/study/index.ts";
import type { FilesApi, FileText } from "../api/files.ts";
import type { ChangeWatch } from "./files/change-watch.ts";
import { checked } from "./checked.ts";
import { confined, editableFile } from "./files/editable-file.ts";
import type { LocalContext } from "./local-context.ts";

const BYTE_ORDER_MARK = "\uFEFF";
const Path = z.object({ path: z.string().max(500) });
const Text = Path.extend({ text: z.string() });

interface Stored {
  readonly text: string;
  readonly hasMark: boolean;
}

export function localFiles({ cwd, stderr }: LocalContext, changes: ChangeWatch): FilesApi {
  const countOlderDesigns = olderDesignsCounter(cwd);
  return {
    async check() {
      warnIfReadOnly({ stderr }, cwd);
      warnOfUnreadableWork({ stderr }, cwd);
    },
    read: checked(Path, async ({ path }) => {
      editableFile(cwd, path);
      // Starts watching before the read, so that no change in between is missed.
      changes.add(path);
      const stored = readStored(cwd, path);
      const textToEdit = await converterFor(stored);
      return stored && textToEdit(stored);
    }),
    write: checked(Text.extend({ base: z.string().nullable() }), async ({ path, text, base }) => {
      const file = writableFile(cwd, { path, text });
      // Marks a workspace that began while the app was open, so that what is drawn in it never counts as older.
      if (isInside(cwd, canonicalPath(join(cwd, STATE)))) await countOlderDesigns();
      // Watches the file here too: after a server restart, a tab with edits writes without reading first.
      changes.add(path);
      const textToEdit = await converterFor(readStored(cwd, path));
      // Reads again, so that nothing is awaited between the comparison and the write.
      const stored = readStored(cwd, path);
      if (stored !== null && textToEdit(stored) !== base) return textToEdit(stored);
      try {
        // Replaces a dangling symlink instead of following it, since its target has not been checked.
        const replace = stored === null ? replaceFile : replaceChosenFile;
        replace(file, stored === null ? text : inStyleOf(stored, text));
      } catch (error) {
        throw cannotWrite(path, error);
      }
      return text;
    }),
    keepCopy: checked(
      Text.extend({ label: z.string().regex(/^[\w-]{1,60}$/) }),
      ({ path, text, label }) => {
        writableFile(cwd, { path, text });
        const copy = `${STATE}/other-versions/${path.replace(/\.\w+$/, `.${label}$&`)}`;
        saveFile(confined(cwd, copy), text);
        return copy;
      },
    ),
  };
}

function writableFile(workspace: string, { path, text }: FileText): string {
  const { file, maxBytes } = editableFile(workspace, path);
  if (Buffer.byteLength(text) <= maxBytes) return file;
  throw new KataError("not-editable", {
    path,
    why: `it would be larger than ${formatLimit(maxBytes)}`,
  });
}

function readStored(workspace: string, path: string): Stored | null {
  const { file, maxBytes } = editableFile(workspace, path);
  if (!existsSync(file)) return null;
  try {
    requireFile(file);
    const bytes = readInput(file, maxBytes);
    return { text: decodeText(bytes), hasMark: hasByteOrderMark(bytes) };
  } catch (error) {
    throw new KataError("not-editable", { path, why: describeFileError(error) });
  }
}

/**
 * Returns the function that gives a file's text to edit. A worksheet of an earlier format is edited in today's, which
 * the first write then saves. The migration is large, so only such a worksheet loads it.
 */
async function converterFor(stored: Stored | null): Promise<(stored: Stored) => string> {
  if (stored === null || !hasEarlierFormat(stored.text)) return ({ text }) => withLf(text);
  const { migrateSheet } = await import("../../../graders/worksheets/migrate-sheet.ts");
  return ({ text }) => migrateSheet(withLf(text));
}

/** Keeps the line breaks and the byte order mark. A file in UTF-16 becomes UTF-8. */
function inStyleOf(stored: Stored, text: string): string {
  const mark = stored.hasMark ? BYTE_ORDER_MARK : "";
  return mark + (stored.text.includes("\r\n") ? withCrlf(text) : text);
}
