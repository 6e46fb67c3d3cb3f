import { render } from "../../graders/files/index.ts";

/**
 * How the assistant is to behave. A role's first tool returns this, since most users ask in their own words.
 * @param where in the app, kata records the conversation itself
 */
export function roleRules(
  role: "defense" | "interviewer" | "reviewer" | "second-opinion" | "translator" | "tutor",
  where: "mcp" | "app" = "mcp",
): string {
  return render(`assistant/${role}.md`, { isInApp: where === "app" ? "yes" : "" }).trim();
}
