import { existsSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { cannotWrite } from "../../../files/describe-file-error.ts";
import { pathFrom } from "../../../files/path-from.ts";
import { isMissingOrEmpty } from "../../../files/replace-file.ts";
import type { Context } from "../../../model/context.ts";
import { KataError } from "../../../model/kata-error.ts";
import { readRecords } from "../../../records/history/records.ts";
import { findWorkspace } from "../../../records/workspace.ts";
import { shareFileName } from "../files/file-names.ts";
import { MAX_NAME_LENGTH, memberName } from "../files/member-name.ts";
import { readMemberFile } from "../files/read-member-file.ts";
import { readShare } from "../files/read-share.ts";
import { contentOf, type ShareContent, type Share } from "../files/share.ts";
import { shareFilesOf } from "../files/share-files-of.ts";
import { removeMemberFile, singleFileText, writeMemberFile } from "../files/write-member-file.ts";
import type { OwnWork } from "./collect-share.ts";
import { ownSharesIn } from "./one-name.ts";
import { isInHistory, rememberShare, wroteShare } from "./own-shares.ts";

export interface WrittenShare {
  readonly file: string;
  readonly isNewFolder: boolean;
}

/**
 * Writes a member's share, replacing their previous one.
 * @param to the group's folder. Without it, the share is written to the current folder.
 * @throws KataError `bad-option`, `share-taken`, `cannot-write`
 */
export function writeShare(
  ctx: Context,
  work: OwnWork,
  {
    as,
    to,
    replace,
  }: {
    readonly as: string;
    readonly to?: string | undefined;
    readonly replace?: boolean | undefined;
  },
): WrittenShare {
  const { content } = named(work, as);
  const replaced = shareFilesOf(resolve(ctx.cwd, to ?? "."), content.main.as);
  const [file, ...formerFiles] = replaced;
  for (const each of replace === true ? [] : replaced) {
    const why = whyTaken(ctx, each);
    if (why !== undefined)
      throw new KataError("share-taken", { file: pathFrom(ctx.cwd, each), why });
  }
  const isNewFolder = !existsSync(dirname(file));
  try {
    writeMemberFile(file, content);
    for (const former of formerFiles) removeMemberFile(former);
  } catch (error) {
    throw cannotWrite(pathFrom(ctx.cwd, file), error);
  }
  rememberShare(findWorkspace(ctx.cwd), content.main);
  return { file, isNewFolder };
}

/** The user's own share that a new one would replace. In a group's folder, it may have another name. */
export function previousShare(ctx: Context, as: string, to: string | undefined): Share | undefined {
  const folder = resolve(ctx.cwd, to ?? ".");
  const [same] = shareFilesOf(folder, memberName(as))
    .filter((file) => whyTaken(ctx, file) === undefined)
    .flatMap((file) => readShare(file).shares);
  if (same !== undefined || to === undefined) return same;
  return ownSharesIn(findWorkspace(ctx.cwd), folder)[0];
}

/** The share as a file that the caller saves. @throws KataError `bad-option` */
export function shareAsFile(
  ctx: Context,
  work: OwnWork,
  as: string,
): { name: string; text: string } {
  const { name, content } = named(work, as);
  rememberShare(findWorkspace(ctx.cwd), content.main);
  return { name, text: singleFileText(content) };
}

function named(work: OwnWork, typed: string): { name: string; content: ShareContent } {
  const as = memberName(typed);
  const name = shareFileName(as);
  if (name !== undefined && as.length <= MAX_NAME_LENGTH)
    return { name, content: contentOf({ ...work, as }) };
  throw new KataError("bad-option", {
    option: "--as",
    value: `"${as}"`,
    why: `a name needs a letter or digit, and at most ${MAX_NAME_LENGTH} characters`,
    command: "group share",
  });
}

/** Why this workspace may not replace a file; undefined if it may. */
function whyTaken(ctx: Context, file: string): string | undefined {
  if (isMissingOrEmpty(file)) return undefined;
  const before = readMemberFile(file).content?.main;
  if (before === undefined) return "is not a file that kata group share wrote";
  return wroteShare(findWorkspace(ctx.cwd), before) || isInHistory(before.grades, readRecords(ctx))
    ? undefined
    : `was shared by "${memberName(before.as)}" from another workspace`;
}
