import type { Failure } from "../../../designs/review/agenda/failures.ts";
import { stringParams } from "../../../designs/text/diagnostic.ts";
import { asSentence } from "../../../designs/text/phrases.ts";
import type { RoundScore } from "../report/score-round.ts";
import { sheetAgenda } from "../report/sheet-agenda.ts";
import type { WeakestPick } from "../session-event.ts";
import type { Session } from "../session.ts";

/** Whether the candidate knew where their first design was weakest. */
export interface WeakestResult {
  /** `no-failure`: kata found none in the first design, so no pick was right or wrong. */
  readonly state: "right" | "missed" | "no-failure" | "no-pick";
  readonly text: string;
}

/** Undefined if the candidate was not asked. */
export function weakestResult(session: Session, score: RoundScore): WeakestResult | undefined {
  const { system, events } = session;
  const { first, sheets } = score;
  if (first === undefined || sheets.first === undefined) return undefined;
  const pick = events.find((it) => it.kind === "weakest");
  if (pick === undefined) {
    const askedAt = events.findIndex((it) => it.kind === "probe" && it.probe.topic === "weakest");
    const wasLeft = askedAt !== -1 && events.slice(askedAt).some(({ kind }) => kind === "closed");
    if (!wasLeft) return undefined;
    return { state: "no-pick", text: "You named no box or step as your weakest." };
  }
  const failures = sheetAgenda(system, sheets.first, first)
    .filter(({ isOptional }) => isOptional !== true)
    .flatMap(({ items }) => items.flatMap((it) => (it.kind === "failure" && it.failure) || []));
  const picked = `You picked ${pickText(pick)} as your weakest`;
  const found = failures.find((failure) => isAt(failure, pick));
  if (found !== undefined)
    return { state: "right", text: `${picked}, and it did fail: ${asSentence(found.headline)}` };
  const [worst] = failures;
  if (worst === undefined)
    return { state: "no-failure", text: `${picked}. kata found no failure in your first design.` };
  return {
    state: "missed",
    text: `${picked}, but kata found no failure there. It found this${placeText(worst)}: ${asSentence(worst.headline)}`,
  };
}

function isAt({ place, request, finding }: Failure, { box, step }: WeakestPick): boolean {
  // A dual write is placed at its second write, and names the box of its first.
  const isNamed = place.box === box || stringParams(finding).includes(box);
  if (step === undefined) return isNamed || place.arrow?.from === box;
  if (place.arrow === undefined) return place.box === box || place.box === step.from;
  const isSameRequest = request === "" || request === step.request;
  return isNamed && isSameRequest && place.arrow.from === step.from;
}

function pickText({ box, step }: WeakestPick): string {
  return step === undefined ? box : `the step from ${step.from} to ${box}`;
}

function placeText({ place: { box, arrow } }: Failure): string {
  if (arrow !== undefined) return ` at the step from ${arrow.from} to ${arrow.to}`;
  return box === undefined ? "" : ` at ${box}`;
}
