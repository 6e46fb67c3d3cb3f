import { createHash } from "node:crypto";
import { basename, join, resolve } from "node:path";
import { decodeWorksheet, findSystems } from "../../../../graders/designs/index.ts";
import {
  badEncoding,
  describeFileError,
  isSamePath,
  readInput,
} from "../../../../graders/files/index.ts";
import {
  EncodingError,
  KataError,
  MAX_BYTES,
  withoutControls,
} from "../../../../graders/model/index.ts";
import { findWorkspace } from "../../../../graders/records/index.ts";
import { unpackSheet } from "../../../app/data/unpack-sheet.ts";
import { systemOfReceived } from "../../../app/data/received-sheet.ts";
import type { CliContext } from "../../../context.ts";
import { ADDRESS } from "../../../workspace/api/addresses.ts";
import { WorkspaceError } from "../../../workspace/api/operation.ts";
import type { Target } from "./target.ts";

const ID_LENGTH = 12;

/**
 * Opens the user's own worksheet for editing. Any other file is read once and shown as a copy.
 * @throws KataError `not-a-design`, `bad-encoding`
 */
export function openFile(ctx: CliContext, path: string): Target {
  const [file, workspace] = [resolve(ctx.cwd, path), findWorkspace(ctx.cwd)];
  try {
    const text = readText(file, path);
    const system = systemOfReceived(text, [...findSystems(workspace).keys()]);
    return isSamePath(file, join(workspace, "worksheets", `${system}.md`))
      ? { address: ADDRESS.design(system) }
      : held(text, basename(file));
  } catch (error) {
    throw refusal(path, error);
  }
}

/**
 * Opens a share link. The link itself contains the worksheet, so nothing is fetched.
 * @throws KataError `not-a-design`
 */
export async function openLink(ctx: CliContext, link: string): Promise<Target> {
  const [, packed] = link.split(`#${ADDRESS.sharedDesign("")}`);
  try {
    if (packed === undefined)
      throw new WorkspaceError({
        code: "bad-link",
        message: "It is not a link that Share has copied.",
        hint: "Open it in your browser. If it leads to a worksheet, download that: kata open <file>",
      });
    const text = await unpackSheet(packed.trim());
    systemOfReceived(text, [...findSystems(findWorkspace(ctx.cwd)).keys()]);
    return held(text, null);
  } catch (error) {
    throw refusal("the link", error);
  }
}

function readText(file: string, path: string): string {
  try {
    return decodeWorksheet(readInput(file, MAX_BYTES.worksheetFile, MAX_BYTES.worksheet));
  } catch (error) {
    if (error instanceof EncodingError) throw badEncoding(path, error);
    const isMissing = (error as NodeJS.ErrnoException).code === "ENOENT";
    throw new WorkspaceError({
      code: "not-a-design",
      message: isMissing
        ? "There is no such file."
        : `It cannot be read: ${describeFileError(error)}.`,
      hint: "Name the .md file that your friend has sent: kata open <file>",
    });
  }
}

/**
 * A target for a worksheet kept in memory. Its ID is a hash of the text, so that an old tab never shows another one.
 */
function held(text: string, fileName: string | null): Target {
  const id = createHash("sha256").update(text).digest("hex").slice(0, ID_LENGTH);
  return { address: ADDRESS.receivedDesign(id), received: { id, text, fileName } };
}

function refusal(source: string, error: unknown): unknown {
  if (!(error instanceof WorkspaceError)) return error;
  const params = { source: withoutControls(source), why: error.message, next: error.hint };
  return new KataError("not-a-design", params, error);
}
