import type { LessonsApi } from "../api/lessons.ts";
import type { LocalContext } from "./local-context.ts";

export function localLessons(_ctx: LocalContext): LessonsApi {
  return {};
}
