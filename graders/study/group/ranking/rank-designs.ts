import { type EqualGrade, gradeOnEqualTerms } from "../../../compat/equal-terms.ts";
import { CLEARLY_DEARER } from "../../../designs/review/compare/pair.ts";
import type { System } from "../../../designs/task/system.ts";
import { parseWorksheet } from "../../../designs/sheet/document/parse-worksheet.ts";
import { openSystem } from "../../../designs/authoring/open/open-system.ts";
import { statementOf } from "../../../designs/review/wording/word.ts";
import { type Fault, isAsked } from "../../../designs/rules/check.ts";
import { comparisonOf } from "../../../designs/rules/look-up.ts";
import { memoized } from "../../../designs/text/memoized.ts";
import { MAX_COUNT } from "../../../model/input-limits.ts";
import { KataError } from "../../../model/kata-error.ts";
import { pointsOf } from "../../../rounds/design/report/score-round.ts";
import type { LeftOut } from "../files/read-member-file.ts";
import type { Share } from "../files/share.ts";
import { identicalWork } from "./identical-work.ts";
import { overlapClasses } from "./overlap-classes.ts";
import { withPlaces } from "./places.ts";

/** What a member's design does, as computed here. A share holds only the sheet, and no result. */
export interface DesignResult {
  readonly member: string;
  readonly points: number;
  readonly passes: boolean;
  /** False while a request does not work, or an open question prevents a pass. */
  readonly isFinished: boolean;
  /** Undefined until every request works. */
  readonly dollarsPerMonth: number | undefined;
  readonly latencies: readonly { readonly request: string; readonly ms: number }[];
  /** Empty until every request works. */
  readonly checks: readonly {
    readonly label: string;
    /** Undefined if it only has open questions, and for an event on top of a peak that the design already fails. */
    readonly holds: boolean | undefined;
    /** Its first finding. */
    readonly why: string | undefined;
  }[];
  readonly isComparable: boolean;
  readonly notes: readonly string[];
  /** As it was graded. */
  readonly sheet: string;
}

/** `place` is undefined for a sheet that is not comparable. */
export type DesignStanding = DesignResult & { readonly place: number | undefined };

export interface DesignComparison {
  readonly system: string;
  readonly title: string;
  /** Best first. */
  readonly standings: readonly DesignStanding[];
  /** Each list names members whose sheets differ at most in spacing. */
  readonly identical: readonly (readonly string[])[];
}

/** Grades the shared sheets, and ranks them system by system. @param only one system's slug */
export async function rankDesigns(
  workspace: string,
  shares: readonly Share[],
  only?: string,
): Promise<{ designs: DesignComparison[]; leftOut: LeftOut[] }> {
  const slugs = new Set(shares.flatMap(({ designs = [] }) => designs.map((it) => it.system)));
  const designs: DesignComparison[] = [];
  const leftOut: LeftOut[] = [];
  for (const slug of [...slugs].filter((it) => it === (only ?? it)).toSorted()) {
    const system = await openOrWhy(workspace, slug);
    const grade = typeof system === "string" ? () => system : graderFor(system);
    const results = shares.flatMap(({ as, file, designs: own = [] }) => {
      const sheet = own.find((it) => it.system === slug)?.sheet;
      if (sheet === undefined) return [];
      const result = grade(sheet);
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

/** Cost decides only between passing designs, since it is easy to be cheap and wrong. */
function standingsOf(results: readonly DesignResult[]): DesignStanding[] {
  const comparable = results
    .filter(({ isComparable }) => isComparable)
    .toSorted((a, b) => costOf(a) - costOf(b));
  const ranked = withPlaces(comparable, (it) => [
    Number(!it.passes),
    -it.points,
    it.passes ? costClassOf(it, comparable) : 0,
  ]);
  const others = results.filter(({ isComparable }) => !isComparable);
  return [...ranked, ...others.map((it) => ({ ...it, place: undefined }))];
}

/** Costs that count as alike side by side are in one class. */
function costClassOf(result: DesignResult, all: readonly DesignResult[]): number {
  const rivals = all.filter(({ passes, points }) => passes && points === result.points);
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
      ? "you do not have that task, so add its pack or update kata"
      : "your definition of that task cannot be read";
  }
}

/** A sheet's result, or why there is none. */
type Outcome = Omit<DesignResult, "member"> | string;

/** By slug. The app asks again after every change, and grading a hundred sheets takes seconds. */
const GRADERS = new Map<string, { definition: string; grade: (sheet: string) => Outcome }>();

function graderFor(system: System): (sheet: string) => Outcome {
  const definition = JSON.stringify(system);
  const known = GRADERS.get(system.slug);
  if (known?.definition === definition) return known.grade;
  const grade = memoized((sheet) => outcomeOf(system, sheet), MAX_COUNT.shares);
  GRADERS.set(system.slug, { definition, grade });
  return grade;
}

function outcomeOf(system: System, text: string): Outcome {
  if (parseWorksheet(text).front?.system !== system.slug) return "it is not a sheet for that task";
  let graded: EqualGrade;
  try {
    graded = gradeOnEqualTerms(system, text, { keepsRound: true });
  } catch (error) {
    // Whatever one member's sheet does to the grader, the others must still be ranked.
    if (error instanceof KataError && error.code === "site-unreachable") throw error;
    return "it cannot be graded";
  }
  const { report, ...terms } = graded;
  const design = report.design?.isComputed === true ? report.design : undefined;
  const failsPeak = design?.missedGates.includes("peak") === true;
  return {
    ...terms,
    points: pointsOf(report),
    passes: report.reached,
    isFinished:
      report.reached ||
      report.design === null ||
      design?.checks.every(({ faults }) => !faults.some((it) => it.isGate && isOpen(it))) === true,
    dollarsPerMonth: design?.dollarsPerMonth,
    latencies: (design?.paths ?? []).flatMap(({ request, latencyMs: ms }) =>
      request === null || ms === undefined ? [] : { request, ms },
    ),
    checks: (design?.checks ?? []).map(({ id, label, faults }) => {
      const fault = faults.find((it) => !isOpen(it));
      const isUnknown = faults.length > 0 || (failsPeak && comparisonOf(id).isOnTopOfPeak === true);
      return {
        label,
        holds: fault === undefined && (isUnknown ? undefined : true),
        why: fault && statementOf(fault),
      };
    }),
  };
}

function isOpen(fault: Fault): boolean {
  return isAsked(fault) || fault.isQuestion === true;
}
