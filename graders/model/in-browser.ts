import type { GradeReport } from "./grade-report.ts";

/** What a report from the static site has in place of Node's version and platform. */
export const BROWSER = "browser";

export function isFromBrowser({ environment }: Pick<GradeReport, "environment">): boolean {
  return environment.platform === BROWSER;
}
