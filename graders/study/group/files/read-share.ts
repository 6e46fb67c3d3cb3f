import { type LeftOut, readMemberFile } from "./read-member-file.ts";
import { type Share, shareOf } from "./share.ts";

/** What some files hold: the shares, and the files that cannot be used. */
export interface Gathered {
  readonly shares: readonly Share[];
  readonly leftOut: readonly LeftOut[];
}

export function readShare(file: string, detailsFile?: string): Gathered {
  const { content, leftOut } = readMemberFile(file, detailsFile);
  return { shares: content ? [shareOf(content, file)] : [], leftOut: leftOut ? [leftOut] : [] };
}
