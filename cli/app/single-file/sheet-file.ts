import { decodeWorksheet, parseWorksheet, textOf } from "../../../graders/designs/index.ts";
import { EncodingError, MAX_BYTES } from "../../../graders/model/index.ts";
import { download } from "../controls/download.ts";
import { askToConfirm } from "./ask-to-confirm.tsx";
import { PAGE } from "./page.ts";
import { migrateSheet } from "../../../graders/worksheets/index.ts";

declare global {
  // File System Access API, which only some browsers have.
  interface Window {
    showOpenFilePicker?: (options: object) => Promise<FileSystemFileHandle[]>;
    showSaveFilePicker?: (options: object) => Promise<FileSystemFileHandle>;
  }
  interface DataTransferItem {
    getAsFileSystemHandle?: () => Promise<FileSystemHandle | null>;
  }
}

/** Where a sheet came from, or was last saved. */
export interface SheetFile {
  readonly name: string;
  /** The content, with line breaks normalized to LF. */
  readonly text: string;
  readonly lineBreak: "\n" | "\r\n";
  /** Undefined where the browser can only download. */
  readonly handle: FileSystemFileHandle | undefined;
}

export const MARKDOWN_FILES = {
  types: [{ description: "Markdown", accept: { "text/markdown": [".md"] } }],
};

/** @throws Error with advice for the user, if the file is not a worksheet for this page */
export async function readSheetFile(file: File, handle?: FileSystemFileHandle): Promise<SheetFile> {
  const fail = (why: string): Error => new Error(`Cannot open ${file.name}: ${why}`);
  if (file.size > MAX_BYTES.worksheetFile) throw fail("It is too large for a worksheet.");
  const written = await readText(file);
  const { front, problems } = parseWorksheet(written);
  if (front === undefined) throw fail(problems[0] ? textOf(problems[0], "app") : "It is empty.");
  if (front.system !== PAGE.system.slug)
    throw fail(`It is for another problem. Run: kata worksheet ${front.system} --format html`);
  const lineBreak = written.includes("\r\n") ? "\r\n" : "\n";
  return { name: file.name, text: withUnixLines(written), lineBreak, handle };
}

/** Saves to the same file if the browser allows it, or else as a download. Returns undefined if the user declines. */
export async function writeSheetFile(
  file: SheetFile,
  text: string,
): Promise<SheetFile | undefined> {
  const content = text.replaceAll("\n", file.lineBreak);
  if (file.handle !== undefined) {
    const onDisk = withUnixLines(await readText(await file.handle.getFile()));
    if (onDisk !== file.text && !(await mayOverwrite(file))) return undefined;
  }
  const handle =
    file.handle ??
    (await window.showSaveFilePicker?.({ ...MARKDOWN_FILES, suggestedName: file.name }));
  if (handle === undefined) return downloadSheet(file, text);
  const stream = await handle.createWritable();
  await stream.write(content);
  await stream.close();
  return { ...file, name: handle.name, text, handle };
}

export function downloadSheet(file: SheetFile, text: string): SheetFile {
  download(file.name, text.replaceAll("\n", file.lineBreak), "text/markdown");
  return { ...file, text, handle: undefined };
}

function mayOverwrite({ name }: SheetFile): Promise<boolean> {
  return askToConfirm({
    question: `Overwrite ${name}?`,
    consequence: "The file has changed since this page read it. Saving replaces those changes.",
    action: "Overwrite the file",
  });
}

async function readText(file: File): Promise<string> {
  try {
    return migrateSheet(decodeWorksheet(new Uint8Array(await file.arrayBuffer())));
  } catch (error) {
    if (!(error instanceof EncodingError)) throw error;
    throw new Error(`Cannot read ${file.name}: ${error.message}.`, { cause: error });
  }
}

function withUnixLines(text: string): string {
  return text.replace(/\r\n?/g, "\n");
}
