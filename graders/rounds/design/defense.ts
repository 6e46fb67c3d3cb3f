import type { Blueprint } from "../../designs/calculate/blueprint.ts";
import { withFigures } from "../../designs/render/with-figures.ts";
import type { DesignVerdict } from "../../designs/review/verdict/design-verdict.ts";
import type { Assignment } from "../../designs/task/assignment.ts";
import type { Guarantee } from "../../designs/task/guarantee.ts";
import { stringParams } from "../../designs/text/diagnostic.ts";
import { type FollowUp, followUpsOf } from "./choose-follow-up.ts";
import { shows } from "./own-design.ts";

/** A question on a design, to be answered aloud. */
export interface DefenseQuestion {
  readonly ask: string;
  /** Whether it is about something that kata did not check. Then there is no answer to compare with. */
  readonly isUnchecked: boolean;
  /** The points that a good answer makes. */
  readonly listenFor: readonly string[];
  readonly ourAnswer?: string | undefined;
}

const QUESTION_COUNT = 3;
/** At least one question has points to compare an answer with. */
const MAX_UNCHECKED = QUESTION_COUNT - 1;
const SECTIONS = ["deepDive", "bottlenecks", "highLevel", "dataModel", "api"] as const;

/**
 * Three questions on a design: first on the task's promises that kata did not check, and then the task's follow-ups
 * that fit what is drawn.
 * @param set 0 for the first three. Each later set goes on where the one before it stopped, and the last is followed by none.
 */
export function defenseQuestions(
  assignment: Assignment,
  design: { readonly verdict: DesignVerdict; readonly blueprint: Blueprint },
  set = 0,
): DefenseQuestion[] {
  const unchecked = uncheckedPromises(assignment, design.verdict).map(
    ({ that }): DefenseQuestion => ({
      ask: `How does your design make sure that ${that}?`,
      isUnchecked: true,
      listenFor: [],
    }),
  );
  const followUps = fittingFollowUps(assignment, design.blueprint).map((followUp) =>
    questionOf(followUp, assignment),
  );
  let questions: DefenseQuestion[] = [];
  for (let at = 0; at <= set; at += 1) {
    questions = unchecked.splice(0, MAX_UNCHECKED);
    questions.push(...followUps.splice(0, QUESTION_COUNT - questions.length));
  }
  return questions;
}

/** Those that the verdict lists, and then those that the task does not state, which no verdict speaks of. */
function uncheckedPromises({ task }: Assignment, { notChecked }: DesignVerdict): Guarantee[] {
  const listed = new Set(notChecked.flatMap(stringParams));
  const promises = task.promises ?? [];
  return [
    ...promises.filter(({ that }) => listed.has(that)),
    ...promises.filter(({ that, isUnstated }) => isUnstated === true && !listed.has(that)),
  ];
}

/**
 * The follow-ups that take nothing for granted that this design lacks. Those about a part that it has come
 * first, and those that state a premise of their own come last.
 */
function fittingFollowUps({ system }: Assignment, blueprint: Blueprint): FollowUp[] {
  const all = SECTIONS.flatMap((id) => followUpsOf(system, id, { level: "senior", seed: 0 }));
  const fitting = all.filter(
    ({ needs = [], when, shared }) =>
      when === undefined && shared !== true && needs.every((need) => shows(blueprint, need)),
  );
  return [
    ...fitting.filter(({ needs }) => needs !== undefined),
    ...fitting.filter(({ needs, context }) => needs === undefined && context === undefined),
    ...fitting.filter(({ needs, context }) => needs === undefined && context !== undefined),
  ];
}

function questionOf(followUp: FollowUp, { system, amounts }: Assignment): DefenseQuestion {
  const fill = (text: string): string => withFigures(text, system, amounts);
  const { ask, askAlone = ask, context = "", listenFor, answer } = followUp;
  return {
    ask: fill(`${context} ${askAlone}`.trim()),
    isUnchecked: false,
    listenFor: listenFor.map(fill),
    ourAnswer: answer && fill(answer),
  };
}
