import type { Box } from "../../design/design.ts";
import type { Edition } from "../../task/editions/edition.ts";
import { guessKind } from "./guess-kind.ts";
import type { Call } from "./call.ts";

/** Whether a box of unknown kind is used like a store: other boxes read or write it, and it makes no calls. */
export function isUnknownStore(box: Box, calls: readonly Call[]): boolean {
  if (!box.isGuessed || box.kind !== "service") return false;
  if (guessKind(`${box.name} ${box.product ?? ""}`) !== undefined) return false;
  return (
    calls.some(({ to, text }) => to === box && /^(?:read|write|delete) /.test(text)) &&
    !calls.some(({ from, arrow }) => from === box && arrow !== "dotted")
  );
}

/** Treats a box as a key-value store until the user confirms its kind. */
export function readAsStore(box: Box, { capacities }: Edition): void {
  Object.assign(box, { kind: "kv", capacity: capacities.kv, shards: undefined, copies: undefined });
}
