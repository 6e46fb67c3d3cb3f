import { KEY_ESTIMATES } from "../../designs/task/key-estimates.ts";
import { drawnFrom } from "./drawn-from.ts";
import type { SectionId } from "./plan-sections.ts";
import { listOf } from "./probes/spoken-words.ts";
import { scopeRequests } from "./scope-requests.ts";
import type { SessionEvent } from "./session-event.ts";
import type { Session } from "./session.ts";

/** What the candidate hears. The terminal and the page show the same words. */
export interface Speech {
  readonly tone: "heading" | "spoken" | "warning" | "quiet";
  /** Stands out before the text. */
  readonly label: string;
  readonly text: string;
  /** What to type in the terminal. The page has a button for that. */
  readonly typed?: string;
}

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

/** In place of the script's, where the interviewer reacts. */
const PROMPTS: Readonly<Partial<Record<SectionId, string>>> = {
  requirements:
    "Say what you would cover, and ask what you need to know. I give numbers only when you ask.",
  estimates: `I want only ${KEY_ESTIMATES} numbers, and rough ones. Ask me for what they depend on.`,
  highLevel:
    "Draw a first design: list the boxes, and trace each request through them. It need not be perfect.",
  deepDive: "Now I test your design with one challenge at a time. If it breaks, change it.",
  bottlenecks: "This is the last section for changes to your design.",
};

const FINISH = "Finish your worksheet, then type /done.";

export function titleOf(id: SectionId): string {
  return TITLES[id];
}

/** `27:00`, in minutes and seconds of the session. */
export function clockText(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  const two = (value: number): string => String(value).padStart(2, "0");
  return `${two(Math.floor(seconds / 60))}:${two(seconds % 60)}`;
}

/** @param session with the event already applied, and nothing after it */
export function speechFor(session: Session, event: SessionEvent): Speech[] {
  const spoken = (label: string, text: string): Speech[] => [{ tone: "spoken", label, text }];
  const alarm = (label: string, typed: string): Speech[] => [
    { tone: "warning", label, text: "", typed },
  ];
  const quiet = (text: string): Speech[] => [{ tone: "quiet", label: "", text }];
  // An assistant puts kata's questions and figures into its own words.
  if (session.isAssisted && !["turn", "drawn", "undone"].includes(event.kind)) return [];
  switch (event.kind) {
    case "handover":
    case "started":
      return [heading(session)];
    case "section":
      return [
        ...(event.timedOut === true
          ? alarm("! Time is up, so we move on.", "To return, type back.")
          : []),
        ...(isAgreement(session, event) ? spoken("Interviewer:", scopeText(session)) : []),
        heading(session),
      ];
    case "question":
      return event.answer === "" ? [] : spoken("Interviewer:", event.answer);
    case "probe":
      return spoken("Interviewer:", event.probe.ask);
    case "figure":
    case "closed":
    case "deep-dive":
    case "remark":
    case "placed":
    case "unplaced":
      return spoken("Interviewer:", event.text);
    case "follow-up":
      return spoken(session.isReactive ? "Interviewer:" : "Follow-up:", event.ask);
    case "hint":
      return spoken("Hint:", event.text);
    case "twist":
      // After the challenges, the question that follows states the twist.
      if (session.snapshots.has("own")) return [];
      return [{ tone: "warning", label: "A requirement changes:", text: changeText(session) }];
    case "section-ending": {
      const left = clockText(Math.max(0, session.visit.until - event.at));
      return alarm(
        `! ${left} left for "${TITLES[event.id]}".`,
        "For two extra minutes, type more.",
      );
    }
    case "extended":
      return quiet(`This section now ends at ${clockText(session.visit.until)}.`);
    case "section-over":
      return alarm(`! Time is up for "${TITLES[event.id]}".`, FINISH);
    case "time-up":
      return alarm("! The interview time is up.", FINISH);
    case "paused":
      return [{ tone: "quiet", label: "", text: "Paused.", typed: "Type pause again to resume." }];
    case "continued":
      return quiet("Resumed.");
    case "note":
      if (event.tag !== undefined) return quiet(`noted under ${event.tag}`);
      return session.isReactive ? [] : quiet("noted");
    case "turn":
      return event.speaker === "interviewer" ? spoken("Interviewer:", event.text) : [];
    case "drawn":
      return drawnFrom(event).flatMap(({ parts, words }) =>
        quiet(`From your words ${words}, your assistant drew: ${parts}.`),
      );
    case "undone":
      return quiet("Your assistant took its last drawing back.");
    case "weakest":
    case "computed":
    case "opinion":
    case "self-rating":
    case "spoken":
    case "snapshot":
    case "done":
      return [];
  }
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

function isAgreement({ isReactive, events }: Session, event: SessionEvent): boolean {
  return isReactive && events.find(({ kind }) => kind === "section") === event;
}

function scopeText({ system }: Session): string {
  const labels = scopeRequests(system).map((id) => `“${system.design?.requests[id]?.label ?? id}”`);
  return `Our scope is ${listOf(labels)}. You may leave out everything else.`;
}

function heading({ section: { id }, plan, current, system, visit, isReactive }: Session): Speech {
  const scripted = system.sections.find((it) => it.id === id)?.prompt ?? "";
  return {
    tone: "heading",
    label: `${current + 1} of ${plan.length}: ${TITLES[id]}, until ${clockText(visit.until)}`,
    text: (isReactive ? PROMPTS[id] : undefined) ?? scripted,
  };
}
