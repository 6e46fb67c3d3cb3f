import { existsSync } from "node:fs";
import { join } from "node:path";
import { openSystem } from "../../designs/authoring/open/open-system.ts";
import type { Context } from "../../model/context.ts";
import { instantOf } from "../../model/instant.ts";
import { KataError } from "../../model/kata-error.ts";
import { interviewFolder } from "../../rounds/design/interview-folder.ts";
import { describeReading } from "../plan/describe-reading.ts";
import { lessonNames } from "../plan/lesson.ts";
import { readPackLessons, titleWithPack } from "../plan/pack-lessons.ts";
import { ratedCards } from "../plan/rated-cards.ts";
import { readMilestones } from "../../records/history/milestones.ts";
import { mocksOf } from "../../records/history/records.ts";
import { type Dated, isEmptyRound, type MockEnd } from "../../records/history/rounds.ts";
import { addDays, type CalendarDate, dateOf } from "../calendar-date.ts";
import { readReviews } from "../cards/review-log.ts";
import { findWorkspace } from "../../records/workspace.ts";
import { type Readiness, readReadiness } from "../skills/read-readiness.ts";
import { systemTitles } from "../worksheets/system-titles.ts";
import { type DayActivity, recentActivity } from "./activity.ts";
import { type ChapterProgress, chapterProgress } from "./chapter-progress.ts";
import {
  type SheetWork,
  interviewsIn,
  type InterviewWork,
  worksheetsIn,
} from "../worksheets/design-work.ts";
import { datesOfWork } from "./logged-work.ts";
import type { Agenda } from "./read-agenda.ts";
import type { Status, StatusWithSources } from "./read-status.ts";

/** Everything that the user has done: by skill, by chapter, and over time. */
export interface Progress
  extends Agenda, Pick<Status, "solved" | "due" | "walkThroughs" | "drills"> {
  readonly readiness: Readiness;
  /** Whether there is no work to show. */
  readonly isEmpty: boolean;
  readonly streak: number;
  /** The number of cards answered. */
  readonly cards: number;
  readonly activity: readonly DayActivity[];
  readonly chapters: readonly ChapterProgress[];
  readonly designs: readonly SheetWork[];
  /** Oldest first. */
  readonly rounds: readonly (Dated<MockEnd> & {
    /** The title of a design interview's problem, or else the slug. */
    readonly title: string;
    readonly isEmpty: boolean;
    readonly friendVerdict?: string | undefined;
  })[];
  /** The interviews in `interviews/`, which have no points. */
  readonly interviews: readonly (InterviewWork & { readonly title: string })[];
}

export async function readProgress(
  ctx: Context & { readonly inBrowser?: true },
  sources: StatusWithSources,
): Promise<Progress> {
  const { status, agenda, index, records, work } = sources;
  const workspace = findWorkspace(ctx.cwd);
  const designs = await worksheetsIn(workspace, { isCached: ctx.inBrowser });
  const interviews = interviewsIn(workspace);
  const reviews = readReviews(workspace);
  const rated = ratedCards(reviews, index);
  const lessons = new Map([
    ...lessonNames(ctx.root).map((it) => [it, describeReading(it, ctx.root).title] as const),
    ...readPackLessons(ctx).map((it) => [it.name, titleWithPack(it)] as const),
  ]);
  const chapters = chapterProgress(sources, lessons, {
    milestones: readMilestones(workspace),
    rated,
  });
  const designRounds = mocksOf(records).filter(({ format }) => format === "design");
  const titles = await systemTitles(workspace, [
    ...designRounds.map(({ kata }) => kata),
    ...interviews.map(({ system }) => system),
  ]);
  const rounds = await Promise.all(
    mocksOf(records).map(async (it) => ({
      ...it,
      title: (it.format === "design" && titles[it.kata]) || it.kata,
      isEmpty: isEmptyRound(it),
      friendVerdict: await friendVerdict(ctx, workspace, it),
    })),
  );
  const dates = {
    grades: datesOf(
      records.all.flatMap(({ grades, regraded }) => grades.filter(({ id }) => !regraded.has(id))),
    ),
    // Combine logged grades with each worksheet's last edit, since no other edits are recorded.
    designs: datesOfWork([
      ...work.designs,
      ...designs.filter(({ points, isDrawn }) => isDrawn || points > 0),
    ]),
    walkThroughs: datesOfWork(work.walkThroughs),
    drills: work.drills,
    rounds: [
      ...datesOf(rounds.filter(({ isEmpty }) => !isEmpty)),
      ...interviews.map(({ date }) => date),
    ],
    cards: reviews.map(({ at }) => dateOf(at)),
  };
  return {
    ...agenda,
    isEmpty:
      [records.all, designs, interviews, rated, work.walkThroughs, work.drills].flat().length ===
        0 && chapters.every(({ lesson }) => lesson !== "read"),
    readiness: await readReadiness(ctx),
    walkThroughs: status.walkThroughs,
    drills: status.drills,
    solved: status.solved,
    due: status.due,
    streak: streakOf(new Set(Object.values(dates).flat()), agenda.today),
    cards: rated.length,
    activity: recentActivity(dates, agenda.today),
    chapters,
    designs,
    rounds,
    interviews: interviews.map((it) => ({ ...it, title: titles[it.system] ?? it.system })),
  };
}

function datesOf(events: readonly { readonly at: string }[]): string[] {
  return events.flatMap(({ at }) => instantOf(at) ?? []).map(dateOf);
}

/** A friend's ratings of an interview, in one sentence. Undefined if there are none, or the problem is gone. */
async function friendVerdict(
  ctx: Context,
  workspace: string,
  { folder }: MockEnd,
): Promise<string | undefined> {
  if (folder === undefined) return undefined;
  const { dir, friendResult } = interviewFolder(join(workspace, folder));
  if (!existsSync(friendResult)) return undefined;
  const { readFriendResult } = await import("../../rounds/design/friend/result-file.ts");
  const { ratingSummary } = await import("../../rounds/design/friend/friend-result.ts");
  const result = readFriendResult(ctx, dir);
  try {
    return (
      result && ratingSummary((await openSystem(workspace, result.round.system)).rubric, result)
    );
  } catch (error) {
    if (error instanceof KataError) return undefined;
    throw error;
  }
}

/** Consecutive days with practice. Today cannot break the streak until it is over. */
export function streakOf(practiced: ReadonlySet<CalendarDate>, today: CalendarDate): number {
  const last = practiced.has(today) ? today : addDays(today, -1);
  let days = 0;
  while (practiced.has(addDays(last, -days))) days += 1;
  return days;
}
