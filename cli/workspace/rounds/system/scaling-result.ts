import type { OpenMock, RoundResult, ScalingRuns } from "../../../../graders/rounds/index.ts";
import { costText, percentText } from "../../../ui/act/act-facts.ts";
import { actChanges, hottestLoad, standingText } from "../../../ui/scaling/scaling-facts.ts";
import { scalingQuestions } from "../../../ui/scaling/scaling-questions.ts";

/** The best run counts. The clock stops at the first run that passes everything, or else at the last. */
export function scalingResult(
  { plannedMinutes }: Pick<OpenMock, "plannedMinutes">,
  runs: ScalingRuns,
): RoundResult {
  const { scores } = runs;
  const pointsBy = (minute: number): number =>
    Math.max(0, ...scores.filter((it) => it.minutes <= minute).map((it) => it.points));
  const { minutes = 0 } = scores.find(({ points }) => points === 100) ?? scores.at(-1) ?? {};
  const changes = actChanges(runs);
  const facts = [
    standingText(runs, "best"),
    ...changes.map(
      ({ id, holds, before, after }) =>
        `**${id}** ${holds ? "passes" : "fails"}. The hottest node's load went from ${percentText(hottestLoad(before))} to ${percentText(hottestLoad(after))}, and the cost of a million requests from ${costText(before.cost)} to ${costText(after.cost)}.`,
    ),
    runs.latest.id !== runs.best.id && "Your last run did worse, so an earlier run counts.",
    minutes > plannedMinutes && `When time was up, you had ${pointsBy(plannedMinutes)} points.`,
  ];
  return {
    points: pointsBy(Infinity),
    minutes,
    hints: 0,
    isScaling: true,
    facts: facts.filter((it) => it !== false),
    questions: scalingQuestions(changes),
  };
}
