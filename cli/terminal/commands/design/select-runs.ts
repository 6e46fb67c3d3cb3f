import {
  type FindingReplay,
  type Run,
  scenarioRunsOf,
  type Subject,
  type Worksheet,
  type WorksheetReport,
} from "../../../../graders/designs/index.ts";
import { notOneOf } from "../../../../graders/model/index.ts";
import { parseRunId } from "../../../ui/worksheet/run-id.ts";

/** The executed runs that `--replay` names: by their ID, by their challenge, by a line, or all. Failing runs come first. */
export function selectRuns(
  which: string,
  subject: Subject,
  sheet: Worksheet,
  { design }: WorksheetReport,
): readonly Run[] {
  const named = parseRunId(which);
  if (named) return scenarioRunsOf(subject, sheet, named.challenge, named.order).slice(0, 1);
  return design.challenges
    .flatMap(({ id }) => scenarioRunsOf(subject, sheet, id))
    .filter(
      ({ challenge, steps }) =>
        ["all", challenge].includes(which) || steps.some(({ at }) => at?.line === Number(which)),
    )
    .toSorted((a, b) => Number(!a.wrong) - Number(!b.wrong));
}

/**
 * The examples that `--replay` names: by their challenge, by a line, or all.
 * @throws KataError `bad-option`
 */
export function selectReplays<Replay extends FindingReplay & { readonly line?: number }>(
  which: string,
  { design }: WorksheetReport,
  runs: readonly Replay[],
): readonly Replay[] {
  if (which === "all") return runs;
  if (/^\d+$/.test(which)) {
    const decided = runs.filter(({ line, finding }) => (line ?? finding.line) === Number(which));
    if (decided.length > 0) return decided;
    return runs.filter(({ steps }) => steps.some(({ line }) => line === Number(which)));
  }
  const ids = design?.challenges.map(({ id }) => id) ?? [];
  if (!ids.includes(parseRunId(which)?.challenge ?? which))
    throw notOneOf("worksheet grade", "--replay", which, [...ids, "all", "a line number"]);
  return runs.filter(({ challenge }) => challenge === which);
}
