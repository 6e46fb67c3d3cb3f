import { basename } from "node:path";
import { warnIfDamaged } from "../../../../graders/files/index.ts";
import { KataError } from "../../../../graders/model/index.ts";
import { mocksOf, readRecords } from "../../../../graders/records/index.ts";
import {
  type FriendResult,
  readFriendResult,
  readMock,
  readSessionLog,
  type RoundTerms,
  saveFriendResult,
  termsKey,
} from "../../../../graders/rounds/index.ts";
import { openSession } from "../../rounds/design/open-session.ts";
import { updateReport } from "../../rounds/design/round-files.ts";
import type { LocalContext } from "../local-context.ts";
import { folderOf } from "./stored-rounds.ts";

export function findRound(ctx: LocalContext, terms: RoundTerms): string | null {
  const open = readMock(ctx.cwd);
  const ended = mocksOf(readRecords(ctx)).filter(({ kata }) => kata === terms.system);
  const ids = [...ended, ...(open?.task === terms.system ? [open] : [])].flatMap(
    ({ format, folder }) => (format === "design" && folder !== undefined ? basename(folder) : []),
  );
  return ids.findLast((id) => warnIfDamaged(ctx, () => hasTerms(ctx, id, terms))) ?? null;
}

export function resultOf(ctx: LocalContext, id: string): FriendResult | null {
  return readFriendResult(ctx, folderOf(ctx, id).dir) ?? null;
}

/** @throws KataError `bad-request`, `session-unreadable`, `cannot-write` */
export async function saveResult(
  ctx: LocalContext,
  id: string,
  result: FriendResult,
): Promise<void> {
  if (!hasTerms(ctx, id, result.round))
    throw new KataError("bad-request", { why: "this result is for another interview" });
  const opened = await openSession(ctx, ctx.cwd, { resume: folderOf(ctx, id).dir });
  saveFriendResult(opened.folder.dir, result);
  updateReport(ctx, opened);
}

function hasTerms(ctx: LocalContext, id: string, terms: RoundTerms): boolean {
  const [{ setup }] = readSessionLog(folderOf(ctx, id).log);
  return setup.role === "friend" && termsKey(setup) === termsKey(terms);
}
