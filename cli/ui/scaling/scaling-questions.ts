import { costRangeText, costText, headroomText, percentText } from "../act/act-facts.ts";
import { type ActChange, hottestLoad } from "./scaling-facts.ts";

/** What an interviewer would ask about the candidate's own figures: hottest node, cost and headroom. */
export function scalingQuestions(changes: readonly ActChange[]): string[] {
  if (changes.length === 0) return [];
  const highest = (figure: (change: ActChange) => number): ActChange =>
    changes.reduce((a, b) => (figure(b) > figure(a) ? b : a));
  return [
    hottestQuestion(highest(({ before, after }) => hottestLoad(before) - hottestLoad(after))),
    costQuestion(highest(({ after }) => after.cost)),
    headroomQuestion(
      changes.find(({ holds }) => !holds) ?? highest(({ after }) => hottestLoad(after)),
    ),
  ];
}

function hottestQuestion({ id, before, after }: ActChange): string {
  const [was, is] = [hottestLoad(before), hottestLoad(after)];
  const question =
    is < was
      ? "Where did that work go, and what did you give up for it?"
      : "Which calls land on that node, and would more nodes help?";
  return `In the act "${id}", the hottest node was ${before.hottest}, at ${percentText(was)} of its capacity. Now it is ${after.hottest}, at ${percentText(is)}. ${question}`;
}

function costQuestion({ id, before, after }: ActChange): string {
  const [flow] = after.flows.toSorted((a, b) => b.ofCost - a.ofCost);
  const ours = after.ourCosts ? ` (our designs: ${costRangeText(after.ourCosts)})` : "";
  const largest = flow
    ? ` The largest share, ${percentText(flow.ofCost)}, is \`${`${flow.call} ${flow.keys}`.trim()}\` in \`${flow.origin}\`.`
    : "";
  return `In the act "${id}", a million requests cost ${costText(before.cost)} before, and ${costText(after.cost)} now${ours}.${largest} How would you halve the bill, and what would users notice?`;
}

function headroomQuestion({ id, holds, after }: ActChange): string {
  if (!holds)
    return `The service still fails the act "${id}" (${headroomText(after)}). What would you change next, and what figure would you expect then?`;
  return `In the act "${id}", your headroom below the nearest limit is ${headroomText(after)}. How much more traffic can your design take, what gives way first, and what would you do then?`;
}
