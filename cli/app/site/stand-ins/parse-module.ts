import type { Program } from "../../../../graders/katas/grading/run/static/syntax.ts";
import { parseSync } from "./rolldown-utils.ts";

/** This parser is JavaScript, so deep nesting cannot crash it, and needs no trial in another process. */
export async function parseModule(text: string): Promise<Program | "broken" | "too-deep"> {
  try {
    return parseSync("attempt.ts", text).program;
  } catch (error) {
    return error instanceof SyntaxError ? "broken" : "too-deep";
  }
}
