import { join, resolve } from "node:path";
import { cannotWrite } from "../../files/describe-file-error.ts";
import { pathFrom } from "../../files/path-from.ts";
import { replaceFile, isMissingOrEmpty } from "../../files/replace-file.ts";
import type { Context } from "../../model/context.ts";
import { KataError } from "../../model/kata-error.ts";
import { type Records, mocksOf } from "../../records/history/records.ts";
import { findWorkspace } from "../../records/workspace.ts";
import { memberName } from "./member-name.ts";
import { isOwnShare, rememberShare } from "./own-shares.ts";
import { readMemberFile } from "./read-member-file.ts";
import { SHARE_SUFFIX, type MemberGrade } from "./read-shares.ts";
import { detailsFile, type ShareDetails, SharedMock } from "./share-details.ts";
import { ShareFile } from "./share-file.ts";

/**
 * Writes a member's file, replacing their previous one.
 * @throws KataError `bad-option` for an invalid name, `share-taken`, `cannot-write`
 */
export function writeShare(
  ctx: Context,
  grades: readonly MemberGrade[],
  records: Records,
  options: { readonly as: string; readonly to?: string; readonly replace?: boolean },
): string {
  const as = memberName(options.as);
  const name = as
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]+/gu, "-")
    .replaceAll(/^-|-$/g, "");
  if (name === "" || as.length > 40) {
    const why = "a name needs a letter or digit, and at most 40 characters";
    throw new KataError("bad-option", {
      option: "--as",
      value: `"${as}"`,
      why,
      command: "group share",
    });
  }
  const share: ShareFile = { schemaVersion: 1, as, sharedAt: ctx.now().toISOString(), grades: [] };
  const mocks = mocksOf(records).flatMap((mock) => SharedMock.safeParse(mock).data ?? []);
  const details: ShareDetails = { schemaVersion: 1, grades: [], mocks };
  for (const { referenceHash, minutesToSolve, cost, inBrowser, ...grade } of grades) {
    (inBrowser ? (details.browserGrades ??= []) : share.grades).push(grade);
    details.grades.push({
      kata: grade.kata,
      specHash: grade.specHash,
      referenceHash,
      minutesToSolve,
      cost,
    });
  }
  const dir = resolve(ctx.cwd, options.to ?? ".");
  const file = join(dir, `${name}${SHARE_SUFFIX}`);
  const workspace = findWorkspace(ctx.cwd);
  const taken = options.replace === true ? undefined : whyTaken(file, workspace, records);
  if (taken !== undefined)
    throw new KataError("share-taken", { file: pathFrom(ctx.cwd, file), why: taken });
  try {
    for (const [path, content] of [
      [detailsFile(file), details],
      [file, share],
    ] as const) {
      replaceFile(path, `${JSON.stringify(content, null, 2)}\n`);
    }
  } catch (error) {
    throw cannotWrite(pathFrom(ctx.cwd, file), error);
  }
  rememberShare(workspace, share);
  return file;
}

/** Why this workspace may not replace a file; undefined if it may. */
function whyTaken(file: string, workspace: string, records: Records): string | undefined {
  if (isMissingOrEmpty(file)) return undefined;
  const before = readMemberFile(file, ShareFile);
  if (typeof before === "string") return "is not a file that kata group share wrote";
  return isOwnShare(workspace, before, records)
    ? undefined
    : `was shared by "${memberName(before.as)}" from another workspace`;
}
