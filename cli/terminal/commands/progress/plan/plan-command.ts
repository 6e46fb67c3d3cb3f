import { statSync } from "node:fs";
import { resolve } from "node:path";
import { pathFrom, readInput } from "../../../../../graders/files/index.ts";
import { LEVEL_ORDER, readIndex } from "../../../../../graders/katas/index.ts";
import {
  EXIT,
  type ExitCode,
  KataError,
  MAX_BYTES,
  requireOneOf,
} from "../../../../../graders/model/index.ts";
import { findWorkspace, readRecords, setMilestone } from "../../../../../graders/records/index.ts";
import {
  type CalendarDate,
  dateOf,
  FULL_DAYS,
  isCalendarDate,
  loadPlan,
  mockOffer,
  planForInterview,
  type PlannedDate,
  readAgenda,
  readOwnDays,
  readSavedPlan,
  readSchedule,
  type SavedPlan,
  savePlan,
} from "../../../../../graders/study/index.ts";
import type { CliContext } from "../../../../context.ts";
import { writePage } from "../../../../ui/page/write-page.ts";
import type { ArgsOf } from "../../args-of.ts";
import type { PLAN } from "../usage.ts";
import { planCalendar } from "./plan-calendar.ts";
import { planText } from "./plan-text.ts";

/** Shows the 35-day plan or a track: today's work, what was carried over, and what is ahead. */
export async function run(ctx: CliContext, args: ArgsOf<typeof PLAN>): Promise<ExitCode> {
  const workspace = findWorkspace(ctx.cwd);
  const today = dateOf(ctx.now());
  // Another length is another plan, which is only previewed until it is started.
  const current = args.start === undefined ? readSavedPlan(workspace) : undefined;
  const saved =
    args.days === undefined || Number(args.days) === (current?.days ?? FULL_DAYS)
      ? current
      : undefined;
  const chosen =
    args.interview === undefined
      ? {
          ...choose(args, saved, today),
          interview: saved?.interview ?? comingInterview(workspace, today),
        }
      : planForInterview(requireInterview(args.interview, today), today, saved);
  const isBegun = (args.start ?? args.interview ?? saved) !== undefined;
  if (isBegun && JSON.stringify(chosen) !== JSON.stringify(saved)) savePlan(workspace, chosen);

  if (args.skip === true) await skipStep(ctx, workspace);

  const index = (await readIndex(ctx)).filter(({ status }) => status !== "draft");
  const records = readRecords(ctx);
  const schedule = await readSchedule(ctx, chosen, { index, records });
  const { dates, standing } = schedule;
  const { start, minutes, track } = chosen;

  if (args.ics !== undefined) writeCalendar(ctx, args.ics, dates, chosen);
  // A plan with lessons has its own rounds.
  const mock =
    isBegun && !dates.some(({ work }) => work?.day.round !== undefined)
      ? mockOffer(workspace, records, ctx.now(), `${start}T00:00:00.000Z`)
      : undefined;
  if (args.json === true) {
    const days = dates.map(({ date, work: of, items }) => ({
      date,
      day: of?.day.id ?? null,
      title: of?.day.title ?? null,
      topics: of?.day.topics ?? [],
      items,
      reading: of?.day.reading ?? null,
      // Always empty, but a released field.
      planned: [],
    }));
    const facts = {
      start,
      begun: isBegun,
      minutes: minutes ?? null,
      track: track ?? null,
      length: standing.days.length,
      interview: chosen.interview ?? null,
      today,
    };
    ctx.stdout.write(
      `${JSON.stringify({ schemaVersion: 1, ...facts, mock: mock ?? null, days }, null, 2)}\n`,
    );
  } else {
    const { step } = await readAgenda(ctx, {
      index,
      records,
      schedule: isBegun ? schedule : undefined,
    });
    const shown = {
      ...schedule,
      plan: loadPlan(chosen),
      step,
      mock,
      today,
      isBegun,
      chosen,
      isWhole: args.all === true,
    };
    ctx.stdout.write(planText(shown, ctx));
  }
  return EXIT.ok;
}

/** The options override the saved plan. Without either, the plan starts today. */
function choose(
  { start, minutes, track, days }: ArgsOf<typeof PLAN>,
  saved: SavedPlan | undefined,
  today: CalendarDate,
): SavedPlan {
  const chosenMinutes = minutes ?? saved?.minutes;
  const chosenTrack = requireTrack(track) ?? saved?.track;
  const length =
    days === undefined
      ? saved?.days
      : requireOneOf("plan", "--days", days, [7, 14, FULL_DAYS] as const);
  if (days !== undefined && track !== undefined)
    throw new KataError("bad-option", {
      option: "--days",
      value: `"${days}"`,
      why: "a track has its own length",
      command: "plan",
    });
  return {
    start: start === undefined ? (saved?.start ?? today) : requireDate(start, today),
    ...(chosenMinutes === undefined ? {} : { minutes: chosenMinutes }),
    ...(chosenTrack === undefined ? {} : { track: chosenTrack }),
    ...(chosenTrack === undefined && (length === 7 || length === 14) && { days: length }),
    ...((saved === undefined || saved.edition === 2) && { edition: 2 }),
  };
}

/** A new plan is for the same interview, unless that is over. */
function comingInterview(workspace: string, today: CalendarDate): CalendarDate | undefined {
  const interview = readOwnDays(workspace).saved?.interview;
  return interview !== undefined && interview >= today ? interview : undefined;
}

function requireDate(value: string, today: CalendarDate): CalendarDate {
  if (value === "today") return today;
  if (isCalendarDate(value)) return value;
  const why = `use a date like ${today}, or today`;
  throw new KataError("bad-option", {
    option: "--start",
    value: `"${value}"`,
    why,
    command: "plan",
  });
}

function requireTrack(value: string | undefined): SavedPlan["track"] {
  const level = LEVEL_ORDER.find((name) => name === value);
  if (value === undefined || level !== undefined) return level;
  const why = `it must be one of ${LEVEL_ORDER.join(", ")}`;
  throw new KataError("bad-option", {
    option: "--track",
    value: `"${value}"`,
    why,
    command: "plan",
  });
}

function requireInterview(value: string, today: CalendarDate): CalendarDate {
  if (isCalendarDate(value) && value >= today) return value;
  const why = `use a date like ${today}, and none in the past`;
  throw new KataError("bad-option", {
    option: "--interview",
    value: `"${value}"`,
    why,
    command: "plan",
  });
}

async function skipStep(ctx: CliContext, workspace: string): Promise<void> {
  const { key, title } = (await readAgenda(ctx)).step;
  if (key !== undefined) setMilestone(workspace, `skipped ${key}`, true);
  ctx.stderr.write(
    key === undefined
      ? "Nothing was skipped: your next step is not part of a plan.\n"
      : `Now optional: ${title}\n`,
  );
}

function writeCalendar(
  ctx: CliContext,
  path: string,
  dates: readonly PlannedDate[],
  { track, days }: SavedPlan,
): void {
  const name = track === undefined ? `kata: ${days ?? FULL_DAYS} days` : `kata: ${track} track`;
  const text = planCalendar(dates, name, ctx.now(), lastExport(resolve(ctx.cwd, path)));
  const file = writePage(ctx.cwd, path, text, "PRODID:-//kata//");
  ctx.stderr.write(`Wrote ${pathFrom(ctx.cwd, file)}\n`);
  if (dates.some(({ work }) => work === undefined))
    ctx.stderr.write(
      "If the plan gets shorter, export to this file again: that cancels the extra days.\n",
    );
}

function lastExport(file: string): string | undefined {
  try {
    // Reading a pipe would take what is meant for its other end.
    return statSync(file).isFile() ? readInput(file, MAX_BYTES.state).toString() : undefined;
  } catch {
    return undefined;
  }
}
