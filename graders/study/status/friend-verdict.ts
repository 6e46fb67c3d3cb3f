import { existsSync } from "node:fs";
import { join } from "node:path";
import { openSystem } from "../../designs/authoring/open/open-system.ts";
import type { Context } from "../../model/context.ts";
import { KataError } from "../../model/kata-error.ts";
import type { MockEnd } from "../../records/history/rounds.ts";
import { interviewFolder } from "../../rounds/design/interview-folder.ts";

/** A friend's ratings of a round, in one sentence. Undefined if there are none, or the system is gone. */
export async function friendVerdict(
  ctx: Context,
  workspace: string,
  { folder }: MockEnd,
): Promise<string | undefined> {
  if (folder === undefined) return undefined;
  const { dir, friendResult } = interviewFolder(join(workspace, folder));
  if (!existsSync(friendResult)) return undefined;
  const { readFriendResult } = await import("../../rounds/design/friend/result-file.ts");
  const { ratingSummary } = await import("../../rounds/design/friend/friend-result.ts");
  const result = readFriendResult(ctx, dir);
  try {
    return (
      result && ratingSummary((await openSystem(workspace, result.round.system)).rubric, result)
    );
  } catch (error) {
    if (error instanceof KataError) return undefined;
    throw error;
  }
}
