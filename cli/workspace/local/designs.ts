import type { DesignsApi } from "../api/designs.ts";
import type { LocalContext } from "./local-context.ts";

export function localDesigns(_ctx: LocalContext): DesignsApi {
  return {};
}
