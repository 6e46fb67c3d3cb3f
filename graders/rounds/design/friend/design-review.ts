import { familyOf } from "../../../designs/rules/look-up.ts";
import { parseWorksheet } from "../../../designs/sheet/document/parse-worksheet.ts";
import { keyEstimates } from "../../../designs/task/key-estimates.ts";
import type { System } from "../../../designs/task/system.ts";
import { fittingFollowUps } from "../fitting-follow-ups.ts";
import { gradeNow, gradeSheet } from "../grade-round.ts";
import { ownDesign } from "../own-design.ts";
import { isAboutRight } from "../probes/next-probe.ts";
import { spokenQuestion } from "../probes/probe.ts";
import { type WeakPoint, weakPoints } from "../probes/weak-points.ts";
import { nextWhy } from "../probes/why/next-why.ts";
import { faultProbe } from "../probes/write-probe.ts";
import type { Session } from "../session.ts";
import { type SheetView, viewSheet } from "../sheet-view.ts";
import { startSession } from "../start-session.ts";
import { type GuideStep, talkStep } from "./guide-step.ts";
import type { RoundTerms } from "./round-terms.ts";
import { followUpStep } from "./script-steps.ts";
import { twistIndex } from "./twist-step.ts";

/** More than a round has time for would only hide the worst. */
const MAX_FINDINGS = 10;
const MAX_CHOICES = 5;

/** The candidate's sheet, as their interviewer needs it. */
export interface DesignReview {
  readonly isDrawn: boolean;
  /** kata's findings as questions, worst first. Empty if the system has no design to compute. */
  readonly findings: readonly GuideStep[];
  /** Questions about why the candidate chose what they chose. */
  readonly choices: readonly GuideStep[];
  /** The IDs of the follow-ups that fit this design. Undefined if kata cannot tell. */
  readonly fitting: readonly string[] | undefined;
  readonly estimates: readonly {
    readonly label: string;
    readonly answer: string;
    readonly isAboutRight: boolean;
    /** Whether it is right only given an earlier estimate that was off. */
    readonly isCarried: boolean;
  }[];
  readonly dataModel: string;
  readonly api: string;
  /** Only on a sheet without a board: its one diagram, in Mermaid. */
  readonly flowchart: string;
}

/** A round as it stands on the friend's side, where nothing is logged. */
export function friendSession(system: System, terms: RoundTerms, isTwisted = false): Session {
  const { level, minutes, seed, overrides } = terms;
  const session = startSession(system, { level, minutes, seed, overrides, role: "friend" });
  if (isTwisted) session.apply({ kind: "twist", at: 0, index: twistIndex(session) });
  return session;
}

export function reviewDesign(round: Session, sheet: string): DesignReview {
  // Choosing a question marks it as asked, which must not touch a round under way.
  const session = friendSession(round.system, round.setup, round.twist !== undefined);
  const { system, plan } = session;
  const view = viewSheet(sheet);
  const report = gradeNow(session, sheet);
  // The estimates were asked for before the twist.
  const untwisted = session.twist === undefined ? report : gradeSheet(session, sheet);
  const { rows, slots } = parseWorksheet(sheet);
  const { isDrawn } = report.diagram;
  const design = isDrawn ? ownDesign(session, view) : undefined;
  // The script has its own steps for the estimates, the tables and the API.
  const points =
    design === undefined
      ? []
      : weakPoints(report).filter(({ check }) => familyOf(check.id) !== "part");
  return {
    isDrawn,
    findings: worstFirst(points)
      .slice(0, MAX_FINDINGS)
      .map((point) => findingStep(session, view, point))
      .map(withoutRepeat),
    choices: design === undefined ? [] : choiceSteps(session, view),
    fitting:
      design &&
      plan.flatMap(({ id }) =>
        fittingFollowUps(session, id, design.blueprint).map((it) => followUpStep(id, it).id),
      ),
    estimates: keyEstimates(system).map((id) => ({
      label: system.estimates[id]?.label ?? id,
      answer: rows.get(id)?.answer ?? "",
      isAboutRight: isAboutRight(report, id) || isAboutRight(untwisted, id),
      isCarried:
        isAboutRight(untwisted, id) &&
        untwisted.estimates.rows.some((it) => it.id === id && it.carried),
    })),
    dataModel: slots.get("dataModel")?.body.trim() ?? "",
    api: slots.get("api")?.body.trim() ?? "",
    flowchart: slots.get("diagram")?.body.trim() ?? "",
  };
}

/**
 * What fails the design, then what it leaves unsaid, then what only costs points. A second fault of one box
 * comes last, since it often follows from the first.
 */
function worstFirst(points: readonly WeakPoint[]): WeakPoint[] {
  const rank = ({ fault }: WeakPoint): number =>
    fault.isGate ? Number(fault.isQuestion === true) : 2;
  const sorted = points
    .filter(({ key }, at) => points.findIndex((it) => it.key === key) === at)
    .toSorted((a, b) => rank(a) - rank(b));
  const isRepeat = ({ fault: { box } }: WeakPoint, at: number): boolean =>
    box !== undefined && sorted.findIndex(({ fault }) => fault.box === box) < at;
  return [...new Set([...sorted.filter((it, at) => !isRepeat(it, at)), ...sorted])];
}

function findingStep(session: Session, sheet: SheetView, point: WeakPoint): GuideStep {
  const probe = faultProbe(session, sheet, point);
  const { key, finding, figure, hint, worked, skill } = probe;
  const step = { id: `finding.${key}`, section: "deepDive", hint, answer: worked, skill } as const;
  // The options of the task's own questions would give the answer away.
  if (
    finding === undefined &&
    familyOf(point.check.id) === "question" &&
    point.question === undefined
  )
    return {
      ...step,
      say: probe.ask,
      facts: rightAnswers(session, point),
      listenFor: ["one of those answers, or another that works", "a reason for it"],
      hint: "Play it through, step by step. What could go wrong with your first idea?",
    };
  if (finding === undefined)
    return {
      ...step,
      say: spokenQuestion(probe),
      advice: "Their board does not say this yet. Ask them to add their answer to it.",
      listenFor: probe.points ?? ["a clear answer, with a reason"],
    };
  const fix = ["they propose a change that removes the problem", "they say what that change costs"];
  if (figure === undefined)
    return { ...step, say: probe.ask, listenFor: ["they can explain why it goes wrong", ...fix] };
  return {
    ...step,
    say: probe.scene ?? probe.ask,
    advice: 'If they miss the problem, tell them. Then ask: "What would you change?"',
    facts: [finding],
    listenFor: ["they find the problem themselves", ...fix],
  };
}

function rightAnswers({ system }: Session, { check }: WeakPoint): string[] {
  const { options = [] } = system.design?.questions[check.id.slice("question.".length)] ?? {};
  return options.flatMap(({ text, consequence }) =>
    consequence === undefined ? `A right answer: ${text}` : [],
  );
}

/** Two boxes may give way in the same event. The second question then names its box. */
function withoutRepeat(step: GuideStep, at: number, steps: readonly GuideStep[]): GuideStep {
  const isRepeat = steps.findIndex(({ say }) => say === step.say) < at;
  return isRepeat && step.facts !== undefined
    ? {
        ...step,
        say: `${step.facts.join(" ")} What would you change?`,
        facts: [],
        advice: undefined,
        listenFor: step.listenFor.slice(1),
      }
    : step;
}

/** In the order in which kata's own interviewer would ask. */
function choiceSteps(session: Session, sheet: SheetView): GuideStep[] {
  const steps: GuideStep[] = [];
  while (steps.length < MAX_CHOICES) {
    const probe = nextWhy(session, sheet);
    if (probe === undefined) break;
    session.apply({ kind: "probe", at: 0, probe });
    steps.push(talkStep(probe.key, probe));
  }
  return steps;
}
