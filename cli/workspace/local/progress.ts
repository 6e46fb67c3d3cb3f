import type { ProgressApi } from "../api/progress.ts";
import type { LocalContext } from "./local-context.ts";

export function localProgress(_ctx: LocalContext): ProgressApi {
  return {};
}
