import { existsSync } from "node:fs";
import { join } from "node:path";
import type { LibraryEntry } from "../../content/model/kata.ts";
import type { KataRecord } from "../record/kata-record.ts";
import type { PlanDay } from "./plan.ts";

/** A worksheet or mock round takes as long as the real interview. */
const ROUND_MINUTES = 45;
const CARD_MINUTES = 10;

/** One thing to do on a day. */
export interface PlanItem {
  readonly kind: "kata" | "worksheet" | "cards" | "mock";
  readonly slug: string;
  readonly title: string;
  readonly minutes: number;
  /** The command that opens it. */
  readonly command: string;
  /** Optional work: it does not count toward the day's minutes, and never moves to a later day. */
  readonly extra?: boolean;
}

/** A day with its exercises. */
export interface WorkDay {
  readonly day: PlanDay;
  readonly items: readonly PlanItem[];
}

/** Adds each day's exercises. A kata belongs to the day in its manifest and to any step that lists it. */
export function findWork(
  days: readonly PlanDay[],
  index: readonly LibraryEntry[],
  stateOf: (slug: string) => KataRecord["state"],
): WorkDay[] {
  return days.map((day) => {
    const katas = index.filter(({ slug, plan }) => plan === day.id || day.katas?.includes(slug));
    const easiestFirst = katas.toSorted((a, b) => a.difficulty - b.difficulty);
    const core = day.core ?? easiestFirst.slice(0, 2).map(({ slug }) => slug);
    const inOrder = [
      ...core.flatMap((name) => katas.filter(({ slug }) => slug === name)),
      ...easiestFirst.filter(({ slug }) => !core.includes(slug)),
    ];
    const items = inOrder.map(({ slug, title, minutes }): PlanItem => {
      const command = commandFor(slug, stateOf(slug));
      return { kind: "kata", slug, title, minutes, command, extra: !core.includes(slug) };
    });
    items.push(...otherItems(day));
    return { day, items };
  });
}

function commandFor(slug: string, state: KataRecord["state"]): string {
  if (state === "gave-up") return `kata start ${slug} --again`;
  return state === "tried" ? `kata watch ${slug}` : `kata start ${slug}`;
}

function otherItems({ worksheet, cards, mock }: PlanDay): PlanItem[] {
  const item = (
    kind: PlanItem["kind"],
    slug: string | undefined,
    title: string,
    minutes: number,
    command: string,
  ): PlanItem[] => (slug === undefined ? [] : [{ kind, slug, title, minutes, command }]);
  const round = `kata mock --format ${mock} --minutes ${ROUND_MINUTES}`;
  return [
    ...item("cards", cards, "Question cards", CARD_MINUTES, `kata practice cards --topic ${cards}`),
    ...item(
      "worksheet",
      worksheet,
      "Design worksheet",
      ROUND_MINUTES,
      `kata worksheet ${worksheet}`,
    ),
    ...item("mock", mock, "Mock round", ROUND_MINUTES, round),
  ];
}

/** Whether a worksheet for a system was started. Its progress is not recorded. */
export function hasWorksheet(workspace: string, system: string): boolean {
  return ["md", "html"].some((extension) =>
    existsSync(join(workspace, "worksheets", `${system}.${extension}`)),
  );
}
