import type { CardsApi } from "../api/cards.ts";
import type { LocalContext } from "./local-context.ts";

export function localCards(_ctx: LocalContext): CardsApi {
  return {};
}
