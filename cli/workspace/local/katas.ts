import type { KatasApi } from "../api/katas.ts";
import type { LocalContext } from "./local-context.ts";

export function localKatas(_ctx: LocalContext): KatasApi {
  return {};
}
