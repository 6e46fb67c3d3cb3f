import { familyOf } from "../../../../designs/rules/look-up.ts";
import type { DeepDive } from "../../../../designs/task/interview-parts.ts";
import { LETTERS } from "../../../../designs/task/option-letters.ts";
import { followUpEvent, seededNumber, wasAsked } from "../../choose-follow-up.ts";
import { fittingFollowUps } from "../../fitting-follow-ups.ts";
import type { OwnDesign } from "../../own-design.ts";
import type { UntimedEvent } from "../../session-event.ts";
import type { Session } from "../../session.ts";
import type { Probe } from "../probe.ts";
import type { WeakPoint } from "../weak-points.ts";
import { chooseWhy, whyProbe, whyQuestions, whysAsked } from "../why/choose-why.ts";
import { openDecision } from "../why/decision-questions.ts";
import { boxOf } from "./dive-topics.ts";
import { outageProbe } from "./outage-probe.ts";

export function isAbout(topic: DeepDive, { check, fault }: WeakPoint): boolean {
  const box = boxOf(topic);
  if (box !== undefined) return fault.box === box;
  return topic.about.includes(check.id) || topic.about.includes(familyOf(check.id));
}

/** A choice of the candidate's that belongs to the topic. */
export function whyOnTopic(
  session: Session,
  design: OwnDesign,
  topic: DeepDive,
): Probe | undefined {
  const box = boxOf(topic);
  const all = whyQuestions(design);
  const named = all.filter(
    ({ id, boxes }) => topic.about.includes(id) || boxes.includes(box ?? ""),
  );
  // A topic that is only a request takes in every choice along it.
  const along = all.filter(({ routes }) =>
    routes.some(({ request }) => topic.about.join() === `request.${request}`),
  );
  const why = chooseWhy(session, box === undefined && named.length === 0 ? along : named);
  return why && whyProbe(why);
}

/** A question on the topic that the sheet does not settle: a follow-up, a decision or a rival answer. */
export function talkOnTopic(
  session: Session,
  design: OwnDesign,
  topic: DeepDive,
): UntimedEvent | undefined {
  const { system, probed, asked } = session;
  const followUp = system.sections
    .flatMap(({ id }) => fittingFollowUps(session, id, design.blueprint))
    .find((it) => topic.about.includes(`followUp.${it.id}`) && !wasAsked(it, asked));
  if (followUp !== undefined) return followUpEvent(followUp);
  // After a question on the same skill, the candidate has most likely just given this decision.
  const decisions = system.decisions.filter(
    ({ id, skill }) =>
      topic.about.includes(`decision.${id}`) &&
      !whysAsked(session).some((it) => it.skill === skill && it.boxes.length > 0),
  );
  const decision = chooseWhy(session, decisions.map(openDecision));
  const probe = [
    decision && whyProbe(decision),
    ...topic.about.map((it) => rivalProbe(session, design, it)),
    outageProbe(design, boxOf(topic)),
  ].find((it) => it !== undefined && !probed.has(it.key));
  return probe && { kind: "probe", probe };
}

/** Has the candidate defend a right answer to one of the task's questions against a wrong one. */
function rivalProbe(
  { setup }: Session,
  { blueprint, report }: OwnDesign,
  checkId: string,
): Probe | undefined {
  const [family, id = ""] = checkId.split(".");
  const question = family === "question" ? blueprint.task.questions[id] : undefined;
  const check = report.design?.checks.find((it) => it.id === checkId);
  if (question === undefined || check?.faults.length !== 0) return undefined;
  const atStep = blueprint.routes
    .flatMap(({ hops }) => hops)
    .flatMap((hop) => hop.attributes[id] ?? []);
  const ticked = LETTERS.indexOf(blueprint.design.answers.get(id)?.letters[0] ?? "-");
  const taken = question.options.find((it, at) => at === ticked || atStep.includes(it.id ?? ""));
  const wrong = question.options.filter(({ consequence }) => consequence !== undefined);
  const rival = wrong[seededNumber(setup.seed, id) % wrong.length];
  if (taken === undefined || rival === undefined) return undefined;
  return {
    key: `rival.${id}`,
    topic: "talk",
    ask: `${question.ask} Your answer is: “${taken.text}” A colleague proposes instead: “${rival.text}” Why is yours better?`,
    boxes: [],
    hint: "Play the colleague's answer through at the worst moment.",
    points: [
      `You say what goes wrong with the proposal: ${rival.consequence}`,
      "You show why that cannot happen with your answer",
    ],
    worked: `With that proposal, ${rival.consequence}. My answer avoids this. ${taken.text}`,
  };
}
