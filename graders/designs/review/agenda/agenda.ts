import type { Calculation } from "../../calculate/calculation.ts";
import type { ReportedFinding } from "../advice/findings.ts";
import type { WrittenPart } from "../advice/to-do.ts";
import type { WorksheetReport } from "../points/worksheet-report.ts";
import type { Subject } from "../verdict/subject.ts";
import { distinctCauses, type Failure, failuresOf } from "./failures.ts";
import { isAboutMeaning, type OpenItem, openItemsOf } from "./open-items.ts";
import { survivedBy, trustedIn, uncheckedBoxes, uncheckedIn } from "./summary.ts";

/** What Review shows, in this order. Each list can grow, so any count of it is only an estimate. */
export interface Agenda {
  /** To be asked one at a time, since an answer may settle or raise others. */
  readonly open: readonly OpenItem[];
  /** Whether more questions wait until a failure is fixed. */
  readonly hasWaiting: boolean;
  /** The worst few failures, one for each cause. */
  readonly pinned: readonly Failure[];
  /** One failure for each cause, worst first. The pinned ones are its beginning. */
  readonly causes: readonly Failure[];
  /** Also those that are not pinned, which must not be taken for fixed. */
  readonly failures: readonly Failure[];
  readonly survived: readonly string[];
  readonly unchecked: readonly string[];
  /** The part of `unchecked` for which kata has taken the author's word. */
  readonly trusted: readonly string[];
  /** The boxes that some of `unchecked` is about. */
  readonly uncheckedBoxes: readonly string[];
  /** The part to work on, if the sheet does not pass even with nothing open and nothing broken. */
  readonly weakPart: WrittenPart | undefined;
}

const MAX_PINNED = 3;
const PARTS = ["estimates", "dataModel", "api"] as const;

export function agendaOf(
  { system, task }: Subject,
  report: WorksheetReport,
  calculation: Calculation,
  findings: readonly ReportedFinding[],
): Agenda {
  const { design, reached, emptyParts } = report;
  const { blueprint } = calculation;
  const failures = failuresOf(system.design ?? task, blueprint, findings);
  const lost = (part: WrittenPart): number => report[part].of - report[part].points;
  const [weakest] = PARTS.toSorted((a, b) => lost(b) - lost(a));
  const isBroken = design?.isComputed === true && failures.some(({ finding }) => finding.isGate);
  const causes = distinctCauses(failures);
  const pinned = causes.slice(0, MAX_PINNED);
  const gates = pinned.filter(({ finding }) => finding.isGate);
  const waits = (item: OpenItem): boolean => {
    // No answer can now make the design pass, and there is no pin left for another failure.
    if (gates.length === MAX_PINNED) return !isAboutMeaning(item);
    const feared = item.kind === "tick" ? task.headlines?.[`question.${item.id}`] : undefined;
    const [title] = [feared].flat();
    return (isBroken && item.canWait === true) || gates.some(({ headline }) => headline === title);
  };
  const items = openItemsOf(report, blueprint, findings);
  return {
    open: items.filter((item) => !waits(item)),
    hasWaiting: items.some(waits),
    pinned,
    causes,
    failures,
    survived: design === null ? [] : survivedBy(design, calculation, failures),
    unchecked: design === null ? [] : uncheckedIn(design, blueprint),
    trusted: design === null ? [] : trustedIn(design, blueprint),
    uncheckedBoxes: design === null ? [] : uncheckedBoxes(design, blueprint),
    weakPart: reached ? undefined : (PARTS.find((it) => emptyParts.includes(it)) ?? weakest),
  };
}
