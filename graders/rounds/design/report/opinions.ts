import { plural } from "../../../model/plural.ts";
import type { Session } from "../session.ts";

/** What somebody who heard the round thought of it, in a sentence or two for the report's first page. */
export interface Opinion {
  /** Whose it is, as a heading. */
  readonly title: string;
  readonly text: string;
}

export function opinionsOf({ system, setup: { level }, events }: Session): Opinion[] {
  const opinion = events.find((event) => event.kind === "opinion");
  if (opinion === undefined) return [];
  const rated = system.rubric.flatMap(({ id, label, expect }) => {
    const score = opinion.ratings.find(({ row }) => row === id)?.score;
    return score === undefined ? [] : { label, margin: score - expect[level] };
  });
  const met = rated.filter(({ margin }) => margin >= 0).length;
  const [weakest] = rated
    .filter(({ margin }) => margin < 0)
    .toSorted((a, b) => a.margin - b.margin);
  const tally = `You reached ${level} level in ${met} of ${rated.length} ${plural(rated.length, "skill")}.`;
  const text = weakest === undefined ? tally : `${tally} The weakest: ${weakest.label}.`;
  return [
    { title: "Your assistant's opinion", text: rated.length === 0 ? "No skill was rated." : text },
  ];
}
