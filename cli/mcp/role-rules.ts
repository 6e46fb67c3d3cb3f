import { readFileSync } from "node:fs";
import { join } from "node:path";
import { PACKAGE_ROOT, withLf } from "../../graders/files/index.ts";

/** How the assistant is to behave. A role's first tool returns this, since most users ask in their own words. */
export function roleRules(
  role: "defense" | "interviewer" | "reviewer" | "second-opinion" | "translator" | "tutor",
): string {
  return withLf(
    readFileSync(join(PACKAGE_ROOT, "templates", "assistant", `${role}.md`), "utf8"),
  ).trim();
}
