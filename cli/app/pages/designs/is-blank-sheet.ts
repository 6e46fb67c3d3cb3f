const EDITION_LINE = /^edition: \d+\n/m;

/** Whether a sheet is this blank, in any edition of the rules. An earlier version of kata may have written it. */
export function isBlankSheet(text: string, blank: string): boolean {
  return text.replace(EDITION_LINE, "") === blank.replace(EDITION_LINE, "");
}
