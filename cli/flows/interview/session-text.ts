import type { SectionId } from "../../../graders/worksheet/interview/plan-sections.ts";
import { TAGS } from "../../../graders/worksheet/interview/read-command.ts";
import type {
  SessionEvent,
  SessionRole,
} from "../../../graders/worksheet/interview/session-event.ts";
import type { Session } from "../../../graders/worksheet/interview/session.ts";
import type { Style } from "../../ui/terminal/style.ts";
import { wrap } from "../../ui/terminal/wrap.ts";
import { setPairs } from "./set-flags.ts";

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

export interface Page {
  readonly width: number;
  readonly style: Style;
}

const COMMANDS = [
  "next   go to the next section        back   go to the previous one",
  "more   two more minutes here         skip   skip this section",
  "ask    the next follow-up            hint   a hint (counted)",
  "time   show the time left            pause  pause or resume the clock",
  "twist  change a requirement now      /done  end and write the report",
];

export function commandsText(role: SessionRole): string {
  return [
    "Sections move on when their time is up. Type a command on a line by itself:",
    ...COMMANDS,
    role === "solo"
      ? "Ask clarifying questions as you would aloud. Anything else is saved as a note."
      : "Anything else you type is saved as a note.",
  ].join("\n");
}

/** The schedule: when each section begins, and when the twist comes. */
export function scheduleText({
  plan,
  system,
  setup,
}: Pick<Session, "plan" | "system" | "setup">): string {
  let from = 0;
  const rows = plan.map(({ id, minutes }) => {
    const row = `  ${clockText(from * 60_000)}  ${String(minutes).padStart(2)} min  ${TITLES[id]}`;
    from += minutes;
    return row;
  });
  const at = system.twists[0]?.at;
  return [
    `${system.title}: ${setup.minutes} minutes, level ${setup.level}, role ${setup.role}, seed ${setup.seed}`,
    "",
    ...rows,
    ...(at === undefined
      ? []
      : ["", `  ${clockText(setup.minutes * 60_000 * at)}  a requirement changes`]),
  ].join("\n");
}

/** Formats an event for the candidate. Empty if there is nothing to print. */
export function eventText(session: Session, event: SessionEvent, { width, style }: Page): string {
  const fit = (text: string): string => wrap(text, width);
  const time = style.dim(clockText(event.at));
  switch (event.kind) {
    case "started":
      return sectionText(session, { width, style });
    case "section": {
      const text = sectionText(session, { width, style });
      if (event.timedOut !== true) return text;
      return `${time} ${style.yellow("! Time is up, so we move on.")} To return, type back.\n${text}`;
    }
    case "question":
      return fit(`${time} ${style.bold("Interviewer:")} ${event.answer}`);
    case "follow-up":
      return fit(`${time} ${style.bold("Follow-up:")} ${event.ask}`);
    case "hint":
      return fit(`${time} ${style.bold("Hint:")} ${event.text}`);
    case "twist":
      return fit(`${time} ${style.yellow("A requirement changes:")} ${changeText(session)}`);
    case "section-ending": {
      const left = clockText(Math.max(0, session.visit.until - event.at));
      const warning = style.yellow(`! ${left} left for "${TITLES[event.id]}".`);
      return fit(`${time} ${warning} For two extra minutes, type more.`);
    }
    case "extended":
      return `${time} This section now ends at ${clockText(session.visit.until)}.`;
    case "section-over":
      return fit(`${time} ${style.yellow(`! Time is up for "${TITLES[event.id]}".`)} ${FINISH}`);
    case "time-up":
      return fit(`${time} ${style.yellow("! The interview time is up.")} ${FINISH}`);
    case "paused":
      return `${time} Paused. Type pause again to resume.`;
    case "continued":
      return `${time} Resumed.`;
    case "note":
      return event.tag === undefined
        ? ""
        : style.dim(`${clockText(event.at)} noted under ${event.tag}`);
    case "done":
      return "";
  }
}

const FINISH = "Save your worksheet, then type /done.";

/** The twist's announcement, and the assumptions that the worksheet is graded with from then on. */
export function changeText({ change }: Session): string {
  const set = setPairs(change?.set ?? {});
  const changes = set.length === 0 ? "No figure changes with it." : `New: ${set.join(", ")}.`;
  return `${change?.say} ${changes}`;
}

function sectionText(session: Session, { width, style }: Page): string {
  const { section, plan, current, system, at, visit } = session;
  const prompt = system.sections.find(({ id }) => id === section.id)?.prompt ?? "";
  const head = `${current + 1} of ${plan.length}: ${TITLES[section.id]}, until ${clockText(visit.until)}`;
  return `\n${style.dim(clockText(at))} ${style.bold(head)}\n${wrap(prompt, width)}`;
}

/** Formats an event for the interviewer: what to watch and listen for. */
export function interviewerText(
  session: Session,
  event: SessionEvent,
  { width }: Pick<Page, "width">,
): string {
  const lines = interviewerLines(session, event);
  return lines.map((line) => wrap(line, width, "  | ", "  |   ")).join("\n");
}

function interviewerLines({ section, system }: Session, event: SessionEvent): string[] {
  if (event.kind === "follow-up") return event.listenFor.map((it) => `listen for: ${it}`);
  if (event.kind === "twist") {
    const changes = system.twists[event.index]?.changes ?? [];
    return changes.length === 0 ? [] : [`figures that must change: ${changes.join(", ")}`];
  }
  if (event.kind !== "section" && event.kind !== "started") return [];
  const { watch = [], redFlags = [] } = system.sections.find(({ id }) => id === section.id) ?? {};
  return [
    ...watch.map((it) => `watch: ${it}`),
    ...redFlags.map((it) => `red flag: ${it}`),
    ...(event.kind === "started"
      ? [
          ...system.clarifications.map(({ ask, answer }) => `if asked "${ask}": ${answer}`),
          `tag notes: ${Object.entries(TAGS)
            .map(([letter, row]) => `${letter}: ${row}`)
            .join(", ")}`,
        ]
      : []),
  ];
}

export function timeText(session: Session, at: number): string {
  const { section, visit, totalMs } = session;
  const left = visit.until - at;
  const over = left < 0 ? `${clockText(-left)} over` : `${clockText(left)} left`;
  return `${clockText(at)} of ${clockText(totalMs)}; ${TITLES[section.id]}: ${over}`;
}
