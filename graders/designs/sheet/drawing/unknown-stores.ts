import type { Box } from "../../design/design.ts";
import type { Edition } from "../../task/editions/edition.ts";
import { guessKind } from "./guess-kind.ts";
import type { Call } from "./call.ts";

/** Whether a box's name and product say nothing about its kind, but others read or write it and it calls nobody. */
export function isUnknownStore(box: Box, calls: readonly Call[]): boolean {
  if (!box.isGuessed || box.kind !== "service") return false;
  if (guessKind(`${box.name} ${box.product ?? ""}`) !== undefined) return false;
  return (
    calls.some(({ to, text }) => to === box && /^(?:read|write|delete) /.test(text)) &&
    !calls.some(({ from, arrow }) => from === box && arrow !== "dotted")
  );
}

/** Makes a store the first answer to the question about the box's kind, and reads its steps accordingly until then. */
export function readAsStore(box: Box, { capacities }: Edition): void {
  Object.assign(box, { kind: "kv", capacity: capacities.kv, shards: undefined, copies: undefined });
}
