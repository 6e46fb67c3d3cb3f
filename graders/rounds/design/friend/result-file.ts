import { join } from "node:path";
import { readState, warnIfDamaged, writeState } from "../../../files/state-file.ts";
import type { Context } from "../../../model/context.ts";
import { FriendResult } from "./friend-result.ts";

export const FRIEND_RESULT_FILE = "friend.json";

/** Undefined if the round has none. A damaged file only causes a warning. @param dir the round's folder */
export function readFriendResult(
  ctx: Pick<Context, "stderr">,
  dir: string,
): FriendResult | undefined {
  const next = "Paste your friend's result into the round's report again.";
  return warnIfDamaged(ctx, () => readState(join(dir, FRIEND_RESULT_FILE), FriendResult, next));
}

/** Replaces an earlier result, so that a friend can correct theirs. @throws KataError `cannot-write` */
export function saveFriendResult(dir: string, result: FriendResult): void {
  writeState(join(dir, FRIEND_RESULT_FILE), result);
}
