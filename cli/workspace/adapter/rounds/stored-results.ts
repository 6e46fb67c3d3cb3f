import { basename, join } from "node:path";
import { warnIfDamaged } from "../../../../graders/files/index.ts";
import { KataError } from "../../../../graders/model/index.ts";
import { mocksOf, readRecords } from "../../../../graders/records/index.ts";
import {
  FRIEND_RESULT_FILE,
  type FriendResult,
  interviewFolder,
  readFriendResult,
  readMock,
  readSessionLog,
  type RoundTerms,
  saveFriendResult,
  termsKey,
} from "../../../../graders/rounds/index.ts";
import { confined } from "../files/editable-file.ts";
import type { LocalContext } from "../local-context.ts";

export function findRound(ctx: LocalContext, terms: RoundTerms): string | null {
  const open = readMock(ctx.cwd);
  const ended = mocksOf(readRecords(ctx)).filter(({ kata }) => kata === terms.system);
  const ids = [...ended, ...(open?.task === terms.system ? [open] : [])].flatMap(
    ({ format, folder }) => (format === "design" && folder !== undefined ? basename(folder) : []),
  );
  return ids.findLast((id) => warnIfDamaged(ctx, () => hasTerms(ctx, id, terms))) ?? null;
}

export function resultOf(ctx: LocalContext, id: string): FriendResult | null {
  return readFriendResult(ctx, folderOf(ctx, id)) ?? null;
}

/** @throws KataError `bad-request`, `session-unreadable`, `cannot-write` */
export function saveResult(ctx: LocalContext, id: string, result: FriendResult): void {
  if (!hasTerms(ctx, id, result.round))
    throw new KataError("bad-request", { why: "this result is for another round" });
  saveFriendResult(folderOf(ctx, id), result);
}

function hasTerms(ctx: LocalContext, id: string, terms: RoundTerms): boolean {
  const [{ setup }] = readSessionLog(interviewFolder(folderOf(ctx, id)).log);
  return setup.role === "friend" && termsKey(setup) === termsKey(terms);
}

function folderOf({ cwd }: LocalContext, id: string): string {
  confined(cwd, `mocks/${id}/${FRIEND_RESULT_FILE}`);
  return join(cwd, "mocks", id);
}
