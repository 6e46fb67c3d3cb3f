import type { System } from "../../designs/problem/system.ts";
import type { KataStanding } from "../../records/history/kata-record.ts";
import { LEVELS, type Level } from "./session-event.ts";
import { type Records, mocksOf } from "../../records/history/records.ts";
import { PASS_MARK_PERCENT } from "../../designs/judge/points/pass-mark.ts";

const SYSTEM_LEVELS = ["beginner", "intermediate", "advanced"] as const;
const PASSES_TO_ADVANCE = 2;

/** A design problem that a mock interview can use. */
export interface Offer extends Pick<System, "slug" | "level"> {
  readonly katas: readonly { readonly slug: string }[];
  readonly hasWorksheet: boolean;
}

/** The default level: mid at first, and one higher after two interviews at a level whose first design passed. */
export function designLevel(records: Records<KataStanding>): Level {
  const passed = mocksOf(records).filter(
    ({ format, points, firstPoints = points }) =>
      format === "design" && firstPoints >= PASS_MARK_PERCENT,
  );
  // Old records have no level, and were made when senior was the default.
  const passesFrom = (rank: number): number =>
    passed.filter(({ level = "senior" }) => LEVELS.findIndex((it) => it === level) >= rank).length;
  return LEVELS.find((_, rank) => passesFrom(rank) < PASSES_TO_ADVANCE) ?? "staff";
}

/** Prefers a design problem at the candidate's level, whose katas they have solved, and that is new to them. */
export function chooseSystem(
  offers: readonly Offer[],
  level: Level,
  records: Records,
): { task: string; why: string } {
  const rounds = mocksOf(records).filter(({ format }) => format === "design");
  const solvedFor = ({ katas }: Offer): string[] =>
    katas.map(({ slug }) => slug).filter((slug) => records.of(slug).isSolved);
  const penalty = (offer: Offer): number => {
    const above = SYSTEM_LEVELS.indexOf(offer.level) - LEVELS.indexOf(level);
    const practice =
      rounds.filter(({ kata }) => kata === offer.slug).length + Number(offer.hasWorksheet) / 2;
    // Square the distance above the level, so that a repeat is preferred to a problem that is far too hard.
    return (
      (above > 0 ? above ** 2 : -above) +
      3 * practice -
      (3 * solvedFor(offer).length) / Math.max(1, offer.katas.length)
    );
  };
  const [best] = offers.toSorted((a, b) => penalty(a) - penalty(b));
  const solved = best === undefined ? [] : solvedFor(best).slice(0, 3);
  const reason =
    solved.length === 0
      ? "it is the closest in difficulty that is new to you"
      : `you have solved ${solved.join(", ")}`;
  const isRepeat = best?.hasWorksheet === true || rounds.some(({ kata }) => kata === best?.slug);
  return {
    task: best?.slug ?? "",
    why: `For a ${level} interview, your problem is ${best?.slug}${isRepeat ? "" : `, because ${reason}`}. To choose for yourself, add --level or --task.`,
  };
}
