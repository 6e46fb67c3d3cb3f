import { readdirSync } from "node:fs";
import { dirname, join } from "node:path";
import { cannotWrite } from "../../../files/describe-file-error.ts";
import { memberName } from "../files/member-name.ts";
import { wroteShare } from "./own-shares.ts";
import { readMemberFile } from "../files/read-member-file.ts";
import { SHARE_SUFFIX } from "../files/file-names.ts";
import type { Share } from "../files/share.ts";
import { removeMemberFile } from "../files/write-member-file.ts";

/**
 * Removes what this workspace shared beside a file under other names, so that nobody is ranked
 * twice.
 * @returns those names
 * @throws KataError `cannot-write`
 */
export function removeOtherNames(workspace: string, file: string): string[] {
  const folder = dirname(file);
  const latest = readMemberFile(file).content?.main;
  return readdirSync(folder)
    .filter((name) => name.endsWith(SHARE_SUFFIX))
    .flatMap((name) => {
      const other = join(folder, name);
      const share = readMemberFile(other).content?.main;
      if (share === undefined || latest === undefined) return [];
      // Paths would not do: a file system may list the new file under another spelling.
      if (share.as === latest.as || !wroteShare(workspace, share)) return [];
      try {
        removeMemberFile(other);
      } catch (error) {
        throw cannotWrite(other, error);
      }
      return [memberName(share.as)];
    });
}

/** Pairs of members with a grade of the same code at the same moment, hence from one history. */
export function sameMembers(shares: readonly Share[]): [string, string][] {
  const owners = new Map<string, string>();
  return shares.flatMap(({ as, grades }) => {
    const keys = grades.map(({ kata, attemptHash, gradedAt }) =>
      [kata, attemptHash, gradedAt].join(),
    );
    const earlier = keys.map((key) => owners.get(key)).find(Boolean);
    for (const key of keys) owners.set(key, earlier ?? as);
    return earlier === undefined ? [] : [[earlier, as]];
  });
}
