import type { Context } from "../../../model/context.ts";
import { instantOf } from "../../../model/instant.ts";
import { mocksOf, type Records } from "../../../records/history/records.ts";
import { isEmptyRound } from "../../../records/history/rounds.ts";
import { addDays, type CalendarDate, dateOf, WEEK_DAYS } from "../../calendar-date.ts";
import { readReviews } from "../../cards/review-log.ts";
import { readLoggedWork } from "../../status/logged-work.ts";
import { MAX_WORK, type SharedWork } from "../files/share-details.ts";
import type { OwnDesign } from "./own-designs.ts";

/** What the user did in the last week, with one entry for each day, kind and name. */
export function recentWork(
  ctx: Context,
  workspace: string,
  records: Records,
  designs: readonly OwnDesign[],
): SharedWork[] {
  const logged = readLoggedWork(ctx, workspace);
  const firstDay = addDays(dateOf(ctx.now()), -WEEK_DAYS);
  const at = (kind: SharedWork["kind"], time: string | undefined, name: string): SharedWork[] => {
    const instant = time === undefined ? undefined : instantOf(time);
    return instant === undefined ? [] : [{ date: dateOf(instant), kind, name }];
  };
  const all: SharedWork[] = [
    ...records.all.flatMap(({ kata, solvedAt, grades, regraded }) => [
      ...at("solved", solvedAt, kata),
      ...grades.flatMap((grade) => (regraded.has(grade.id) ? [] : at("coded", grade.at, kata))),
    ]),
    ...mocksOf(records).flatMap((it) => (isEmptyRound(it) ? [] : at("round", it.at, it.kata))),
    ...designs.flatMap((it) => (it.isRound ? [] : at("design", it.editedAt, it.system))),
    ...logged.walkThroughs.map(
      ({ system, date }) => ({ date, kind: "walk-through", name: system }) as const,
    ),
    ...answersByDay([...logged.drills, ...readReviews(workspace).map((it) => dateOf(it.at))]),
  ];
  const distinct = new Map(all.map((it) => [`${it.date} ${it.kind} ${it.name}`, it]));
  return [...distinct.values()].filter(({ date }) => date >= firstDay).slice(0, MAX_WORK);
}

function answersByDay(dates: readonly CalendarDate[]): SharedWork[] {
  const counts = new Map<CalendarDate, number>();
  for (const date of dates) counts.set(date, (counts.get(date) ?? 0) + 1);
  return [...counts].map(([date, count]) => ({ date, kind: "drills", count }));
}
