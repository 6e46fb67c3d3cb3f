import { type EqualGrade, gradeOnEqualTerms } from "../../../worksheets/equal-terms.ts";
import { harderEvents, survives } from "../../../designs/advice/compare/harder-events.ts";
import { copiedRequests } from "../../../designs/advice/compare/copied-requests.ts";
import { calculateOurs } from "../../../designs/judge/verdict/our-design.ts";
import { calculateSheet } from "../../../designs/judge/verdict/calculate-sheet.ts";
import { CLEARLY_DEARER } from "../../../designs/advice/compare/pair.ts";
import type { System } from "../../../designs/problem/system.ts";
import { parseWorksheet } from "../../../designs/syntax/document/parse-worksheet.ts";
import { openSystem } from "../../../designs/authoring/open/open-system.ts";
import { checkTitle } from "../../../designs/advice/wording/check-title.ts";
import { statementOf } from "../../../designs/advice/wording/word.ts";
import { type Finding, isAsked } from "../../../designs/rules/check.ts";
import { comparisonOf } from "../../../designs/rules/look-up.ts";
import { KataError } from "../../../model/kata-error.ts";
import { pointsOf } from "../../../rounds/design/report/score-round.ts";
import { sheetSubject } from "../../../worksheets/sheet-subject.ts";
import type { LeftOut } from "../files/read-member-file.ts";
import type { Share } from "../files/share.ts";
import { gradeUnlessCached } from "./grade-unless-cached.ts";
import { identicalWork } from "./identical-work.ts";
import { overlapClasses } from "./overlap-classes.ts";
import { withPlaces } from "./places.ts";
import { weakPointsOf } from "./weak-points.ts";
import { isTest } from "../../../designs/judge/challenges/test-list.ts";

const UNGRADED = "it cannot be graded";

/** A member's design, graded locally. A share holds only the worksheet, and no result. */
export interface DesignResult {
  readonly member: string;
  readonly points: number;
  readonly passes: boolean;
  /** Whether it passes with most of its requests copied from our answer. */
  readonly isOurAnswer: boolean;
  /** Undefined for a worksheet that is not comparable, since it may face other challenges. */
  readonly challenges: { readonly passed: number; readonly of: number } | undefined;
  /** False while a request does not work, or an open question prevents a pass. */
  readonly isFinished: boolean;
  /** The failures, or else the losses of points, with the biggest first. */
  readonly weakPoints: readonly string[];
  /** Undefined until every request works. */
  readonly dollarsPerMonth: number | undefined;
  readonly latencies: readonly { readonly request: string; readonly ms: number }[];
  /** Empty until every request works. */
  readonly checks: readonly {
    readonly label: string;
    /** Whether it is a failure scenario or an incident. */
    readonly isEvent: boolean;
    /**
     * Whether it passes. Undefined if it only has open questions or is a failure
     * scenario on top of a peak that the design already fails.
     */
    readonly holds: boolean | undefined;
    /** Its first finding. */
    readonly why: string | undefined;
  }[];
  /**
   * Combinations of two failure scenarios, which are not graded. `holds` is undefined if the design fails the peak
   *.
   */
  readonly harderEvents: readonly { readonly label: string; readonly holds: boolean | undefined }[];
  readonly isComparable: boolean;
  readonly notes: readonly string[];
  /** The worksheet as it was graded. */
  readonly sheet: string;
}

/** `place` is undefined for a worksheet that is not comparable. */
export type DesignStanding = DesignResult & {
  readonly place: number | undefined;
  /** How many failure scenarios it survives, of those that apply to any design. Inapplicable ones count as survived. */
  readonly survived: { readonly count: number; readonly of: number } | undefined;
};

export interface DesignComparison {
  readonly system: string;
  readonly title: string;
  /** Best first. */
  readonly standings: readonly DesignStanding[];
  /** Each list names members whose worksheets differ at most in spacing. */
  readonly identical: readonly (readonly string[])[];
}

/**
 * Grades the shared worksheets, and ranks them for each design problem.
 * @param only one problem's slug
 */
export async function rankDesigns(
  workspace: string,
  shares: readonly Share[],
  { only }: { only?: string | undefined } = {},
): Promise<{ designs: DesignComparison[]; leftOut: LeftOut[] }> {
  const slugs = new Set(shares.flatMap(({ designs = [] }) => designs.map((it) => it.system)));
  const designs: DesignComparison[] = [];
  const leftOut: LeftOut[] = [];
  for (const slug of [...slugs].filter((it) => it === (only ?? it)).toSorted()) {
    const system = await openOrWhy(workspace, slug);
    const shared = shares.flatMap(({ as, file, designs: own = [] }) => {
      const sheet = own.find((it) => it.system === slug)?.sheet;
      return sheet === undefined ? [] : { as, file, sheet };
    });
    const sheets = shared.map(({ sheet }) => sheet);
    const outcomes =
      typeof system === "string"
        ? new Map(sheets.map((sheet) => [sheet, system]))
        : gradeUnlessCached(workspace, system, sheets, (sheet) => outcomeOf(system, sheet));
    const results = shared.flatMap(({ as, file, sheet }) => {
      const result = outcomes.get(sheet) ?? UNGRADED;
      if (typeof result !== "string") return { ...result, member: as };
      leftOut.push({ file, part: `the design of ${slug}`, why: result });
      return [];
    });
    if (typeof system !== "string" && results.length > 0)
      designs.push({
        system: slug,
        title: system.title,
        standings: standingsOf(results),
        identical: identicalWork(results, ({ sheet }) => sheet.replaceAll(/\s/g, "")),
      });
  }
  return { designs, leftOut };
}

/** Ranks the designs. Cost comes last, and only between passing designs, since it is easy to be cheap and fragile. */
function standingsOf(graded: readonly DesignResult[]): DesignStanding[] {
  const events = graded.flatMap(eventsOf);
  const of = new Set(events.map(({ label }) => label)).size;
  const results = graded.map((it) => ({
    ...it,
    survived: it.checks.length === 0 ? undefined : { count: of - missedEvents(it), of },
  }));
  const comparable = results
    .filter(({ isComparable }) => isComparable)
    .toSorted((a, b) => costOf(a) - costOf(b));
  const ranked = withPlaces(comparable, (it) => [
    Number(!it.passes),
    unpassedTests(it),
    -it.points,
    it.passes ? costClassOf(it, comparable) : 0,
  ]);
  const others = results.filter(({ isComparable }) => !isComparable);
  return [...ranked, ...others.map((it) => ({ ...it, place: undefined }))];
}

/** Designs differ in what kata can test of them, so the tests that pass say less than those that do not. */
function unpassedTests({ challenges }: DesignResult): number {
  return challenges === undefined ? 0 : challenges.of - challenges.passed;
}

/** Counts the failure scenarios that were not survived, including any that could not be judged. */
function missedEvents(result: DesignResult): number {
  return eventsOf(result).filter(({ holds }) => holds !== true).length;
}

function eventsOf(result: DesignResult): DesignResult["harderEvents"] {
  return [...result.checks.filter(({ isEvent }) => isEvent), ...result.harderEvents];
}

/** The design's cost class among those it ties with. Costs that a comparison would call similar share a class. */
function costClassOf(result: DesignResult, all: readonly DesignResult[]): number {
  const rivals = all.filter(
    (it) => it.passes && it.points === result.points && unpassedTests(it) === unpassedTests(result),
  );
  const ranges = rivals.map(costOf).map((low) => ({ low, high: CLEARLY_DEARER * low }));
  return overlapClasses(ranges)[rivals.indexOf(result)] ?? 0;
}

function costOf({ dollarsPerMonth = Number.MAX_VALUE }: DesignResult): number {
  return dollarsPerMonth;
}

async function openOrWhy(workspace: string, slug: string): Promise<System | string> {
  try {
    return await openSystem(workspace, slug);
  } catch (error) {
    if (!(error instanceof KataError) || error.code === "site-unreachable") throw error;
    return error.code === "unknown-system"
      ? "you do not have that design problem, so add its pack or update kata"
      : "your definition of that design problem cannot be read";
  }
}

/** A worksheet's result, or why there is none. */
type Outcome = Omit<DesignResult, "member"> | string;

function outcomeOf(system: System, text: string): Outcome {
  if (parseWorksheet(text).front?.system !== system.slug)
    return "it is not a worksheet for that design problem";
  let graded: EqualGrade;
  try {
    graded = gradeOnEqualTerms(system, text, { keepsRound: true });
  } catch (error) {
    // Don't let one member's worksheet crash the ranking of the others.
    if (error instanceof KataError && error.code === "site-unreachable") throw error;
    return UNGRADED;
  }
  const { report, ...terms } = graded;
  const design = report.design?.isComputed === true ? report.design : undefined;
  const failsPeak = design?.missedGates.includes("peak") === true;
  const challenges = terms.isComparable ? report.design.challenges.filter(isTest) : undefined;
  const harder =
    design !== undefined && terms.isComparable
      ? playHarderEvents(system, terms.sheet, !failsPeak)
      : [];
  return {
    ...terms,
    points: pointsOf(report),
    passes: report.reached,
    isOurAnswer: report.reached && design !== undefined && copiesOurAnswer(system, terms.sheet),
    challenges: challenges && {
      passed: challenges.filter(({ state }) => state === "passed").length,
      of: challenges.length,
    },
    isFinished:
      report.reached ||
      design?.checks.every(({ faults }) => !faults.some((it) => it.isGate && isOpen(it))) === true,
    weakPoints: weakPointsOf(report),
    dollarsPerMonth: design?.dollarsPerMonth,
    latencies: (design?.paths ?? []).flatMap(({ request, latencyMs: ms }) =>
      request === null || ms === undefined ? [] : { request, ms },
    ),
    checks: (design?.checks ?? []).map(({ id, label, faults }) => {
      const fault = faults.find((it) => !isOpen(it));
      const isUnknown = faults.length > 0 || (failsPeak && comparisonOf(id).isOnTopOfPeak === true);
      return {
        label: checkTitle({ id, label }),
        isEvent: comparisonOf(id).isEvent === true,
        holds: fault === undefined && (isUnknown ? undefined : true),
        why: fault && statementOf(fault),
      };
    }),
    harderEvents: harder,
  };
}

function copiesOurAnswer(system: System, text: string): boolean {
  const sheet = parseWorksheet(text);
  const subject = sheetSubject(system, sheet);
  const { blueprint } = calculateSheet(subject, sheet);
  return copiedRequests(blueprint, calculateOurs(subject).blueprint).isCopy;
}

/** @param isJudged whether the design survives the peak */
function playHarderEvents(
  system: System,
  text: string,
  isJudged: boolean,
): DesignResult["harderEvents"] {
  const sheet = parseWorksheet(text);
  const subject = sheetSubject(system, sheet);
  const calculation = calculateSheet(subject, sheet);
  return harderEvents(subject.task).map(({ label, scenario }) => ({
    label,
    holds: isJudged ? survives(calculation, scenario) : undefined,
  }));
}

function isOpen(fault: Finding): boolean {
  return isAsked(fault) || fault.isQuestion === true;
}
