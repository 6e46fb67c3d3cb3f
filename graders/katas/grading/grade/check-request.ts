import { existsSync, statSync } from "node:fs";
import { suggest } from "../../../model/suggest.ts";
import type { PropertyResult } from "../../../model/grade-report.ts";
import { KataError } from "../../../model/kata-error.ts";
import type { SpecPlan } from "../../../model/outcome.ts";
import type { SpecRun } from "../run/run-spec.ts";
import { attemptRuns } from "./read-run.ts";
import { decodeReplayToken, type ReplayToken } from "./replay-token.ts";

/* Checks for problems in a grade request, as opposed to problems in the attempt. */

export function checkReadable(file: string, slug: string): void {
  if (!existsSync(file)) throw new KataError("attempt-missing", { file, slug });
  if (!statSync(file).isFile()) {
    throw new KataError("attempt-unreadable", { file, slug, why: "it is not a file" });
  }
}

export function checkProperty(
  id: string | undefined,
  properties: readonly PropertyResult[],
  slug: string,
): void {
  const ids = properties.map((property) => property.id);
  if (id === undefined || ids.length === 0 || ids.includes(id)) return;
  const nearest = suggest(id, ids);
  const suggestion = nearest === undefined ? "" : ` Did you mean ${nearest}?`;
  throw new KataError("unknown-property", { slug, property: id, suggestion });
}

export function readToken(text: string, slug: string, only: string | undefined): ReplayToken {
  const token = decodeReplayToken(text);
  if (token.kata !== slug) {
    throw new KataError("bad-token", { why: `it is for the kata ${token.kata}, not ${slug}` });
  }
  if (only !== undefined && only !== token.property) {
    throw new KataError("bad-token", {
      why: `it is for the property ${token.property}, not ${only}`,
    });
  }
  return token;
}

export function checkReplayed({ replay }: SpecPlan, run: SpecRun): void {
  const [record] = attemptRuns(run).flatMap(({ records }) => records);
  if (replay === undefined || record?.outcome !== "held" || record.runs > 0) return;
  throw new KataError("bad-token", {
    why: "the kata no longer has the input that it points to",
  });
}
