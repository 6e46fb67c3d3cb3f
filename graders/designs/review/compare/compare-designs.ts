import type { Worksheet } from "../../sheet/document/parse-worksheet.ts";
import type { Subject } from "../verdict/subject.ts";
import { compareChecks } from "./compare-checks.ts";
import { compareCost } from "./compare-cost.ts";
import { compareData } from "./compare-data.ts";
import { compareRequests } from "./compare-requests.ts";
import { compareWorkers } from "./compare-workers.ts";
import type { Comparison, Pair } from "./comparison.ts";
import { findDoubts } from "./find-doubts.ts";
import { judgedDesign } from "./judged-design.ts";
import { mapPair } from "./pair.ts";

/** Judges two designs under the same assumptions, version and edition, and compares them. Pure. */
export function compareDesigns(subject: Subject, sheets: Pair<Worksheet>): Comparison {
  const designs = mapPair(sheets, (sheet) => judgedDesign(subject, sheet));
  const gaps = mapPair(designs, (design) => design.gaps);
  // Compare nothing if a line is unreadable, since it could be a step that would be reported as missing.
  if (gaps.some(({ unreadable }) => unreadable.length > 0))
    return {
      gaps,
      checks: [],
      doubts: [],
      requests: [],
      data: [],
      sharedWorkers: [],
      cost: undefined,
    };
  return {
    gaps,
    checks: compareChecks(designs),
    doubts: findDoubts(...designs),
    requests: compareRequests(designs),
    data: compareData(designs),
    sharedWorkers: compareWorkers(designs),
    cost: compareCost(designs),
  };
}
