import { statSync } from "node:fs";
import { resolve } from "node:path";
import { shellWord } from "../../../../graders/files/index.ts";
import { KataError } from "../../../../graders/model/index.ts";
import type { CliContext } from "../../../context.ts";

import { findPage } from "./find-page.ts";
import type { Target } from "./target.ts";

const LINK = /^https?:\/\/|#\//;
/** No page's name has an extension, or starts as a path does. */
const PATH = /\.\w+$|^[./~]|\\/;

/**
 * The page, the sheet or the design link that an argument names. A page wins over a file of the same name.
 * @throws KataError `unknown-page`, `not-a-design`
 */
export async function findTarget(ctx: CliContext, name: string): Promise<Target> {
  const isFile = isFileAt(resolve(ctx.cwd, name));
  if (!isFile && LINK.test(name)) return (await import("./open-sheet.ts")).openLink(ctx, name);
  try {
    const address = await findPage(ctx, name);
    if (isFile) ctx.stderr.write(`A file has this name too: kata open ${shellWord(`./${name}`)}\n`);
    return { address };
  } catch (error) {
    const isUnknown = error instanceof KataError && error.code === "unknown-page";
    if (!isUnknown || !(isFile || PATH.test(name))) throw error;
    return (await import("./open-sheet.ts")).openFile(ctx, name);
  }
}

function isFileAt(path: string): boolean {
  try {
    return !statSync(path).isDirectory();
  } catch {
    // A link is too long for a path, among other reasons.
    return false;
  }
}
