import type { SectionId } from "./plan-sections.ts";
import type { Session } from "./session.ts";

const TITLES: Readonly<Record<SectionId, string>> = {
  requirements: "Requirements",
  estimates: "Estimates",
  dataModel: "Data model",
  api: "API",
  highLevel: "High-level design",
  deepDive: "Deep dive",
  bottlenecks: "Bottlenecks",
  wrapUp: "Wrap-up",
};

export function titleOf(id: SectionId): string {
  return TITLES[id];
}

/** `27:00`, in minutes and seconds of the session. */
export function clockText(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  const two = (value: number): string => String(value).padStart(2, "0");
  return `${two(Math.floor(seconds / 60))}:${two(seconds % 60)}`;
}

/** The twist's announcement, and the assumptions that the worksheet is graded with from then on. */
export function changeText({ change, system }: Session): string {
  const set = Object.entries(change?.set ?? {}).map(
    ([id, value]) => `${system.assumptions[id]?.label ?? id}: ${value}.`,
  );
  return `${change?.say} ${set.length === 0 ? "No number changes with it." : set.join(" ")}`;
}

export function timeText({ section, visit, totalMs }: Session, at: number): string {
  const left = visit.until - at;
  const over = left < 0 ? `${clockText(-left)} over` : `${clockText(left)} left`;
  return `${clockText(at)} of ${clockText(totalMs)}; ${TITLES[section.id]}: ${over}`;
}
