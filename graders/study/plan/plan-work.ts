import { PACKAGE_ROOT } from "../../files/package-root.ts";
import type { LibraryEntry } from "../../model/kata.ts";
import type { KataRecord } from "../../records/history/kata-record.ts";
import { findSection, readLesson } from "./lesson.ts";
import type { PlanDay } from "./plan-schema.ts";

/** A worksheet or mock round takes as long as the real interview. */
const ROUND_MINUTES = 45;
const CARD_MINUTES = 10;
const SERVE_MINUTES = 20;
const SKETCH_MINUTES = 5;

/** Opening the definitions of these systems for their titles would slow down `kata list`. */
const SYSTEM_NAMES: Readonly<Record<string, string>> = {
  "url-shortener": "a URL shortener",
  "photo-sharing": "a photo-sharing app",
  "ticket-booking": "a ticket-booking site",
  twitter: "Twitter",
  whatsapp: "WhatsApp",
  uber: "Uber",
  netflix: "Netflix",
};

/** One thing to do on a day. */
export interface PlanItem {
  /** `mock` is a round in any task, `round` a design round on one system, and `scaling` the 45-minute round of a system kata. */
  readonly kind:
    | "lesson"
    | "kata"
    | "sketch"
    | "worksheet"
    | "cards"
    | "mock"
    | "round"
    | "scaling"
    | "level"
    | "serve";
  readonly slug: string;
  readonly title: string;
  readonly minutes: number;
  /** The command that opens it in the terminal. */
  readonly command: string;
  /** For design work, the command that opens it on the board. */
  readonly board?: string;
  /** Optional work: it does not count toward the day's minutes, and never moves to a later day. */
  readonly extra?: boolean;
  /** It is an extra because the user chose so. */
  readonly isSkipped?: boolean;
  /** The level of a system to pass. For the cards of a lesson, which visit to that lesson this is. */
  readonly step?: number;
}

/** A day with its exercises. */
export interface WorkDay {
  readonly day: PlanDay;
  readonly items: readonly PlanItem[];
}

type StateOf = (slug: string) => KataRecord["state"];

/** Tells items apart, and is the same in every plan. */
export function itemKey({ kind, slug, step }: PlanItem): string {
  return [kind, slug, step].join(" ").trim();
}

/**
 * The milestones that say that the item with this key was skipped. A scaling round stands where
 * earlier plans had level 1 or 2 of its kata, so those skips carry over.
 */
export function skipMilestones(key: string): `skipped ${string}`[] {
  const [kind, slug] = key.split(" ");
  const earlier = kind === "scaling" ? [`level ${slug} 1`, `level ${slug} 2`] : [];
  return [key, ...earlier].map((it) => `skipped ${it}` as const);
}

/** Adds each day's exercises: its lessons before its katas, and the cards last. */
export function findWork(
  days: readonly PlanDay[],
  index: readonly LibraryEntry[],
  stateOf: StateOf,
): WorkDay[] {
  const homes = index.map((kata) => homeOf(kata, days));
  return days.map((day, at) => ({
    day,
    items: [
      ...item(
        "sketch",
        day.sketch,
        "Draw your first system",
        SKETCH_MINUTES,
        `kata worksheet ${day.sketch}`,
      ),
      ...(day.lessons ?? []).map(lessonItem),
      ...kataItems(
        day,
        index.filter((kata, nth) => belongsTo(kata, day, homes[nth])),
        stateOf,
      ),
      ...designItems(day, stateOf),
      ...cardItems(day, days.slice(0, at + 1)),
    ].map((it) => withBoard(it, index)),
  }));
}

function withBoard(work: PlanItem, index: readonly LibraryEntry[]): PlanItem {
  const { kind, slug } = work;
  if (kind === "round") return { ...work, board: `kata open ${slug}/round` };
  if (kind !== "worksheet" && kind !== "sketch") return work;
  const isAlsoKata = index.some((kata) => kata.slug === slug);
  return { ...work, board: `kata open ${isAlsoKata ? "designs/" : ""}${slug}` };
}

function systemName(slug = ""): string {
  return SYSTEM_NAMES[slug.replace(/-service$/, "")] ?? slug;
}

/** A pack's kata, and a day without lessons, go by the manifest. */
function belongsTo(
  { slug, plan, pack }: LibraryEntry,
  day: PlanDay,
  home: PlanDay | undefined,
): boolean {
  if (day.lessons !== undefined && pack === undefined) return day === home;
  return plan === day.id || day.katas?.includes(slug) === true;
}

/** A kata that no day lists is an extra on the day of its lesson. */
function homeOf({ slug, chapter }: LibraryEntry, days: readonly PlanDay[]): PlanDay | undefined {
  if (days.some(({ build }) => build?.kata === slug)) return undefined;
  return (
    days.find(({ core }) => core?.includes(slug)) ??
    days.find(({ lessons }) => lessons?.includes(chapter))
  );
}

function lessonItem(slug: string): PlanItem {
  const [name = "", word] = slug.split("/");
  const lesson = readLesson(PACKAGE_ROOT, name);
  const part = (word === undefined ? undefined : findSection(lesson, word)) ?? lesson;
  const title = part === lesson ? `Lesson: ${lesson.title}` : `Read again: ${part.title}`;
  return {
    kind: "lesson",
    slug,
    title,
    minutes: part.minutes,
    command: `kata show ${slug.replace("/", " ")}`,
  };
}

function kataItems(day: PlanDay, katas: readonly LibraryEntry[], stateOf: StateOf): PlanItem[] {
  const easiestFirst = katas.toSorted((a, b) => a.difficulty - b.difficulty);
  const core = day.core ?? easiestFirst.slice(0, 2).map(({ slug }) => slug);
  const inOrder = [
    ...core.flatMap((name) => katas.filter(({ slug }) => slug === name)),
    ...easiestFirst.filter(({ slug }) => !core.includes(slug)),
  ];
  return inOrder.map(({ slug, title, minutes }) => {
    const command = commandFor(slug, stateOf(slug));
    return { kind: "kata", slug, title, minutes, command, extra: !core.includes(slug) };
  });
}

function commandFor(slug: string, state: KataRecord["state"]): string {
  if (state === "gave-up") return `kata start ${slug} --again`;
  return state === "tried" ? `kata watch ${slug}` : `kata start ${slug}`;
}

function designItems(
  { worksheet, mock, round, scaling, build, serve }: PlanDay,
  stateOf: StateOf,
): PlanItem[] {
  const level = (it: NonNullable<typeof build>): PlanItem => ({
    kind: "level",
    slug: it.kata,
    title: `Build ${systemName(it.kata)} in code, up to level ${it.level}`,
    minutes: it.minutes,
    command: commandFor(it.kata, stateOf(it.kata)),
    step: it.level,
  });
  return [
    ...item(
      "worksheet",
      worksheet,
      `Design ${systemName(worksheet)}, at your own pace`,
      ROUND_MINUTES,
      `kata worksheet ${worksheet}`,
    ),
    ...item(
      "mock",
      mock,
      `Mock interview: ${mock}`,
      ROUND_MINUTES,
      `kata mock --format ${mock} --minutes ${ROUND_MINUTES}`,
    ),
    ...item(
      "round",
      round,
      `Mock interview: design ${systemName(round)}`,
      ROUND_MINUTES,
      `kata mock --format design --task ${round}`,
    ),
    ...item(
      "scaling",
      scaling,
      `Mock interview: make ${systemName(scaling)} scale`,
      ROUND_MINUTES,
      `kata mock --format system --task ${scaling}`,
    ),
    ...(build === undefined ? [] : [level(build)]),
    ...item(
      "serve",
      serve,
      "Run your system as a real web service",
      SERVE_MINUTES,
      `kata serve ${serve}`,
    ),
  ];
}

/** @param soFar the days up to this one */
function cardItems({ cards, lessons = [] }: PlanDay, soFar: readonly PlanDay[]): PlanItem[] {
  const chapterOf = (lesson: string): string => lesson.replace(/\/.*/, "");
  const ofLessons = lessons.map(chapterOf).map((slug): PlanItem => ({
    kind: "cards",
    slug,
    title: `Question cards: ${readLesson(PACKAGE_ROOT, slug).title}`,
    minutes: CARD_MINUTES / 2,
    command: `kata practice cards --chapter ${slug}`,
    step: soFar.filter((day) => day.lessons?.map(chapterOf).includes(slug)).length,
  }));
  return [
    ...ofLessons,
    ...item(
      "cards",
      cards,
      `Question cards: ${cards}`,
      CARD_MINUTES,
      `kata practice cards --topic ${cards}`,
    ),
  ];
}

function item(
  kind: PlanItem["kind"],
  slug: string | undefined,
  title: string,
  minutes: number,
  command: string,
): PlanItem[] {
  return slug === undefined ? [] : [{ kind, slug, title, minutes, command }];
}
