import { type CalendarDate, dateOf, daysBetween } from "../calendar-date.ts";
import { type EvidenceSource, type SourceId, SOURCES } from "./evidence-sources.ts";
import type { Discount, Evidence } from "./evidence.ts";

const OLD_AFTER_DAYS = 30;
/** The half-life of an old piece's weight, in days. */
const FADING_DAYS = 180;

/**
 * Discounts that also halve how much a piece counts toward `newest`, so that a sketch does not displace a full
 * design.
 */
const SHOWS_LESS: ReadonlySet<Discount> = new Set(["partial", "few-checks"]);

export type SourcedEvidence = Evidence & { readonly source: SourceId };

export interface WeighedEvidence
  extends Omit<SourcedEvidence, "at" | "noun">, Pick<EvidenceSource, "noun"> {
  readonly date: CalendarDate;
  /** Before any discount. */
  readonly fullWeight: number;
  /** Zero once newer work has replaced it. */
  readonly weight: number;
}

/**
 * One skill's evidence as it counts on a date, newest first.
 * @param skipsReplaced leaves out the pieces without weight, which are nearly all after a year
 */
export function weighEvidence(
  evidence: readonly SourcedEvidence[],
  on: CalendarDate,
  skipsReplaced = false,
): WeighedEvidence[] {
  const newestFirst = evidence.toSorted((a, b) => Number(a.at) - Number(b.at)).toReversed();
  const piecesSeen = new Map<SourceId, number>();
  const weighed: WeighedEvidence[] = [];
  for (const sourced of newestFirst) {
    const { noun, weight: fullWeight, newest: maxPieces } = SOURCES[sourced.source];
    const newerPieces = piecesSeen.get(sourced.source) ?? 0;
    if (skipsReplaced && newerPieces >= maxPieces) continue;
    const { at, ...piece } = sourced;
    const shareOfPiece = 1 / 2 ** piece.discounts.filter((it) => SHOWS_LESS.has(it)).length;
    piecesSeen.set(piece.source, newerPieces + shareOfPiece);
    const date = dateOf(at);
    const days = daysBetween(date, on);
    const isOld = days > OLD_AFTER_DAYS;
    const discounts: readonly Discount[] = isOld ? [...piece.discounts, "old"] : piece.discounts;
    const halvings = discounts.length + (isOld ? Math.floor(days / FADING_DAYS) : 0);
    const weight = newerPieces >= maxPieces ? 0 : fullWeight / 2 ** halvings;
    weighed.push({ noun, ...piece, date, discounts, fullWeight, weight });
  }
  return weighed;
}

/** A piece that still counts, as it would count if it were from today. */
export function unfaded(piece: WeighedEvidence): WeighedEvidence {
  const discounts = piece.discounts.filter((it) => it !== "old");
  return { ...piece, discounts, weight: piece.fullWeight / 2 ** discounts.length };
}
