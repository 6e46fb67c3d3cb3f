import type { Decision } from "../../../designs/definition/system.ts";
import { followUpsOf } from "../choose-follow-up.ts";
import type { PlannedSection } from "../plan-sections.ts";
import type { Session } from "../session.ts";
import type { GuideStep } from "./guide-step.ts";
import { openingSteps } from "./opening-steps.ts";
import { twistStep } from "./twist-step.ts";

/** A question and its answer take about this long. */
const MINUTES_PER_STEP = 2;
/** Drawing takes most of its section. */
const MINUTES_TO_DRAW = 7;
const STUCK = "Take a small example, and follow it step by step. What happens first?";

/** The whole interview in order. It needs no design from the candidate. */
export function scriptSteps(session: Session): GuideStep[] {
  const { plan, system, setup } = session;
  const twistSection =
    plan.find(({ id }) => id === "bottlenecks") ?? plan.at(-2) ?? session.section;
  const task: GuideStep = {
    id: "task",
    section: (plan[0] ?? session.section).id,
    say: `We have ${setup.minutes} minutes, and I will keep the time. Please think aloud. Here is your task. ${system.prompt}`,
    listenFor: [],
  };
  const steps = plan.flatMap((section) => {
    const twist = section === twistSection ? twistStep(session, section.id) : undefined;
    return sectionSteps(session, section, twist === undefined ? [] : [twist]);
  });
  const close: GuideStep = {
    id: "close",
    section: (plan.at(-1) ?? session.section).id,
    say: "That is our time. Thank you! Please end the interview on your side. I need five minutes for my feedback.",
    listenFor: [],
  };
  return [task, ...steps, close];
}

function sectionSteps(
  session: Session,
  { id: section, minutes }: PlannedSection,
  first: readonly GuideStep[],
): GuideStep[] {
  const { system, setup } = session;
  const fixed = [...first, ...openingSteps(session, section)];
  const followUps = followUpsOf(system, section, setup).filter(
    ({ answer, when }) => when === undefined && (answer !== undefined || section !== "deepDive"),
  );
  // The answer to a question that fits any system describes some other system.
  const own = followUps.filter(({ shared }) => shared !== true);
  const asked = (own.length > 0 ? own : followUps).map(
    ({ id, context, ask, askAlone = ask, listenFor, answer, skill, shared }): GuideStep => ({
      id: `follow-up.${section}.${id ?? ask}`,
      section,
      // A friend cannot lead up to a question, so it is worded as for a drill.
      say: context === undefined ? askAlone : `${context} ${askAlone}`,
      listenFor,
      hint: STUCK,
      answer: shared === true ? undefined : answer,
      skill,
    }),
  );
  const decisions = section === "deepDive" ? hardDecisions(system.decisions).map(decisionStep) : [];
  const [hardest, ...others] = decisions;
  const optional = [...(hardest === undefined ? [] : [hardest]), ...asked, ...others];
  const free = section === "highLevel" ? minutes - MINUTES_TO_DRAW : minutes;
  const room = Math.floor(free / MINUTES_PER_STEP) - (section === "highLevel" ? 0 : fixed.length);
  return [...fixed, ...optional.map((step, at) => ({ ...step, isSpare: at >= room }))];
}

/** Those that deserve a deep dive. A system that marks none has its first. */
export function hardDecisions(decisions: readonly Decision[]): Decision[] {
  const deep = decisions.filter((it) => it.deep);
  return deep.length > 0 ? deep : decisions.slice(0, 1);
}

function decisionStep({ id, question, choice, because, options }: Decision): GuideStep {
  const others = options.filter(({ name }) => name !== choice);
  return {
    id: `decision.${id}`,
    section: "deepDive",
    say: `${question} Tell me what you chose, and why.`,
    advice: "Their choice need not be ours. Judge the reasons.",
    listenFor: [
      "they name another option",
      "their reason comes from this system's figures or requirements",
      "they say what their choice costs",
    ],
    hint: `Compare these: ${options.map(({ name }) => name).join("; ")}.`,
    answer: [
      `We choose "${choice}", because ${because}.`,
      ...others.map(({ name, pickWhen }) => `"${name}" fits when ${pickWhen}.`),
    ].join("\n"),
  };
}
