import type { Operation } from "../../task/system.ts";
import type { Casting } from "./cast-fields.ts";
import { fitOperation } from "./fit-operation.ts";
import type { Signature } from "./read-signatures.ts";
import { operationWords } from "./verbs.ts";

const SIGNING = /^(?:url|presign|presigned|signed|signature)$/;

/** Those of some lines whose names fit an operation. */
export function linesNamedFor(operation: Operation, lines: readonly Signature[]): Signature[] {
  const fit = fitOperation(operation);
  return lines.filter((line) => fit(line) > 0);
}

/**
 * A spare line that serves an operation better than the line that names have picked: it says what the
 * operation is about, or it does the work that the picked line only hands out an upload URL for.
 * A cursor or an idempotency key never decides, since the picked line may have forgotten that.
 */
export function betterLine(
  operation: Operation,
  picked: Signature,
  spare: readonly Signature[],
  castOf: (line: Signature) => readonly Casting[],
): Signature | undefined {
  const gapsOf = (line: Signature): Casting[] =>
    castOf(line).filter(({ field, isElsewhere }) => field === undefined && !isElsewhere);
  const gaps = gapsOf(picked);
  if (!onlySigns(picked) && !gaps.some(isSubject)) return undefined;
  return linesNamedFor(operation, spare).find((line) => {
    const own = gapsOf(line);
    return !onlySigns(line) && !own.some(isSubject) && own.length <= gaps.length;
  });
}

function isSubject({ role }: Casting): boolean {
  return role.side === "takes" && role.purposes.length === 0;
}

function onlySigns({ givesUploadUrl, segments }: Signature): boolean {
  return givesUploadUrl && operationWords(segments.at(-1) ?? "").some((word) => SIGNING.test(word));
}
