/** The suffix of members' files in a group folder. */
export const SHARE_SUFFIX = ".kata.json";

/** Also as a browser or a synced folder renames a second copy: `ada.kata (1).json`. */
const MAIN_FILE = /\.kata(?!-details)\b.*\.json$/i;
const DETAILS_FILE = /\.kata-details\b.*\.json$/i;

/** `ada-l.kata.json` for "Ada L.". Undefined for a name without a letter or digit. */
export function shareFileName(member: string): string | undefined {
  const name = member
    .toLowerCase()
    .replaceAll(/[^\p{L}\p{N}]+/gu, "-")
    .replaceAll(/^-|-$/g, "");
  return name === "" ? undefined : `${name}${SHARE_SUFFIX}`;
}

/** `ada.kata-details.json` for `ada.kata.json`. */
export function detailsFile(shareFile: string): string {
  return shareFile.replace(/(\.kata( ?\(\d+\))?)?(\.json)?$/, ".kata-details$2.json");
}

export function isMainFile(name: string): boolean {
  return MAIN_FILE.test(name);
}

export function isDetailsFile(name: string): boolean {
  return DETAILS_FILE.test(name);
}
