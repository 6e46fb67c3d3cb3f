import { PACKAGE_ROOT } from "../../files/package-root.ts";
import type { LibraryEntry } from "../../model/kata.ts";
import type { KataRecord } from "../../records/history/kata-record.ts";
import type { Level } from "../../rounds/design/session-event.ts";
import { describeReading } from "./describe-reading.ts";
import { systemName } from "./design-plan/design-syllabus.ts";
import { findSection, lessonNames, readLesson } from "./lesson.ts";
import { type PlanItem, STEP_MINUTES } from "./plan-item.ts";
import { technologyNames, technologyReading } from "./technology-page.ts";
import { levelsOf } from "./walk-through-levels.ts";

/** What decides how a step is named and opened. */
export interface StepSources {
  readonly index: readonly LibraryEntry[];
  readonly stateOf: (slug: string) => KataRecord["state"];
  /** The level of the user's interview, if the plan knows it. */
  readonly level?: Level | undefined;
  readonly isBeginner?: boolean | undefined;
}

/** Minutes per level: about 750 words to read, a prediction, a fix to build, and often a second try. */
const LEVEL_MINUTES = 15;
/** Reading time multiplier for beginners, who stop at a page's terms, calculations and figures. */
const BEGINNER_READING_FACTOR = 1.5;

/** A cache of the package's own pages, by slug. Reading them is most of the cost of a plan. */
const readingItems = new Map<string, PlanItem | undefined>();

/** The item with this key, such as `walk-through uber`. Undefined if there is no such lesson or kata here. */
export function stepItem(
  key: string,
  { index, stateOf, level, isBeginner }: StepSources,
): PlanItem | undefined {
  const [kind, slug = "", number] = key.split(" ");
  const kata = index.find((it) => it.slug === slug);
  // If a kata has the same slug, `kata open` would open the kata, so add the `designs/` prefix.
  const board = `kata open ${kata === undefined ? "" : "designs/"}${slug}`;
  const name = systemName(slug);
  const timedItem = (
    own: keyof typeof STEP_MINUTES,
    texts: Pick<PlanItem, "title" | "command" | "board" | "step">,
  ): PlanItem => ({ kind: own, slug, minutes: STEP_MINUTES[own], ...texts });
  switch (kind) {
    case "lesson": {
      if (!readingItems.has(slug)) readingItems.set(slug, lessonItem(slug) ?? technologyItem(slug));
      const item = readingItems.get(slug);
      if (item === undefined || !isBeginner) return item;
      return { ...item, minutes: Math.round(BEGINNER_READING_FACTOR * item.minutes) };
    }
    case "kata":
      return (
        kata && {
          kind,
          slug,
          title: kata.title,
          minutes: kata.minutes,
          command: kataCommand(slug, stateOf(slug)),
        }
      );
    case "sketch":
      return timedItem(kind, {
        title: "Draw your first design (its review takes extra time)",
        command: `kata worksheet ${slug}`,
        board,
      });
    case "worksheet":
      return timedItem(kind, {
        title: isBeginner
          ? `Design ${name} from a blank board`
          : `Design ${name}, aloud and at your own pace`,
        command: `kata worksheet ${slug}`,
        board,
      });
    case "walk-through":
      if (number !== undefined) return levelItem(slug, Number(number));
      return timedItem(kind, {
        title: `Walk through our design of ${name}`,
        command: `kata worksheet walk-through ${slug}`,
        board: `kata open ${slug}/answer`,
        ...(isBeginner && {
          title: `Fix ${name}, stage by stage`,
          minutes: LEVEL_MINUTES * levelsOf(slug).length,
        }),
      });
    case "round":
      return timedItem(kind, {
        title: `Mock interview: design ${name}`,
        command: `kata mock --format design --task ${slug}${level === undefined ? "" : ` --level ${level}`}`,
        board: `kata open ${slug}/round`,
        ...(number !== undefined && {
          title: `Mock interview: design ${name} again`,
          step: Number(number),
        }),
      });
    case "mock":
      return mockItem(slug, index);
    case "cards":
      if (number === undefined || !lessonNames(PACKAGE_ROOT).includes(slug)) return undefined;
      return timedItem(kind, {
        title: `Question cards: ${describeReading(slug).title}`,
        command: `kata practice cards --chapter ${slug}`,
        step: Number(number),
      });
    case "scaling":
      return {
        kind,
        slug,
        title: `Mock interview: make ${name} scale`,
        minutes: STEP_MINUTES.round,
        command: `kata mock --format system --task ${slug}`,
      };
    case "level":
      return {
        kind,
        slug,
        title: `Build ${name} in code, up to level ${number}`,
        minutes: STEP_MINUTES.round,
        command: kataCommand(slug, stateOf(slug)),
        step: Number(number),
      };
    case "serve":
      return timedItem(kind, {
        title: "Run your service as a real web service",
        command: `kata serve ${slug}`,
      });
    case "night-before":
      return timedItem(kind, {
        title: "Print your page for the night before",
        command: "kata open night-before",
      });
    default:
      return undefined;
  }
}

function kataCommand(slug: string, state: KataRecord["state"]): string {
  if (state === "gave-up") return `kata start ${slug} --again`;
  return state === "tried" ? `kata watch ${slug}` : `kata start ${slug}`;
}

function levelItem(slug: string, stage: number): PlanItem | undefined {
  if (!levelsOf(slug).some(({ number }) => number === stage)) return undefined;
  return {
    kind: "walk-through",
    slug,
    step: stage,
    title: `Fix ${systemName(slug)}, stage ${stage}`,
    minutes: LEVEL_MINUTES,
    command: `kata worksheet walk-through ${slug} --stage ${stage} --fix`,
    board: `kata open ${slug}/answer`,
  };
}

function mockItem(slug: string, index: StepSources["index"]): PlanItem | undefined {
  const [format, task] = slug.split("/");
  const minutes = STEP_MINUTES.round;
  const command = `kata mock --format ${format} --minutes ${minutes}`;
  const round: PlanItem = {
    kind: "mock",
    slug,
    title: `Mock interview: ${format}`,
    minutes,
    command,
  };
  if (task === undefined) return round;
  if (!index.some((it) => it.slug === task)) return undefined;
  return {
    ...round,
    title: `Mock interview: code ${task} again, from memory`,
    command: `${command} --task ${task}`,
  };
}

function lessonItem(slug: string): PlanItem | undefined {
  const [name = "", word] = slug.split("/");

  if (!lessonNames(PACKAGE_ROOT).includes(name)) return undefined;
  const section =
    word === undefined ? undefined : findSection(readLesson(PACKAGE_ROOT, name), word);
  const part = section ?? describeReading(name);
  const title = section === undefined ? `Lesson: ${part.title}` : `Read again: ${part.title}`;
  return {
    kind: "lesson",
    slug,
    title,
    minutes: part.minutes,
    command: `kata show ${slug.replace("/", " ")}`,
  };
}

function technologyItem(slug: string): PlanItem | undefined {
  const name = technologyNames(PACKAGE_ROOT).find((it) => technologyReading(it) === slug);
  if (name === undefined) return undefined;
  const { title, minutes } = describeReading(slug);
  return {
    kind: "lesson",
    slug,
    title: `Technology: ${title}`,
    minutes,
    command: `kata show ${name}`,
  };
}
