import { withoutControls } from "../../../../graders/model/index.ts";
import {
  clockText,
  interviewerOf,
  type Session,
  type SessionEvent,
  type SessionRole,
  speechFor,
  titleOf,
} from "../../../../graders/rounds/index.ts";
import type { Style } from "../../../ui/text/style.ts";
import { wrap } from "../../../ui/text/wrap.ts";

export interface Page {
  readonly width: number;
  readonly style: Style;
}

const COMMANDS = [
  "ready  you have finished this step   pass   leave this question open",
  "next   go to the next section        back   go to the previous one",
  "more   two more minutes here         skip   skip this section",
  "ask    the next follow-up            hint   a hint (counted)",
  "time   show the time left            pause  pause or resume the clock",
  "twist  change a requirement now      /done  end and write the report",
  "undo   take back the last change           steps  list and change steps",
];

export function commandsText(role: SessionRole): string {
  return [
    "Sections move on when their time is up. Type a command on a line by itself:",
    ...COMMANDS,
    role === "solo"
      ? "? and a few words finds a question about the problem. note: keeps the rest of\nthe line for your report."
      : "Anything else you type is saved as a note.",
  ].join("\n");
}

/** All that a candidate needs to know at the start. */
export function openingText({ setup }: Session): string {
  const typing =
    setup.role === "solo"
      ? 'Each question says what to type, and other words are kept for your report. To ask about the problem at any time, type "?" and a few words.'
      : "What you type is saved as a note.";
  return `You have ${setup.minutes} minutes. ${typing} Type "ready" when you have finished a step, and "help" for the schedule and all commands.`;
}

/** The schedule as it was planned: when each section begins, and when the twist comes. */
export function scheduleText(session: Session): string {
  const { events, system, setup } = session;
  // Uses the initial plan. The current one counts unused minutes twice: in their own section and where they moved.
  const plan = events.find((event) => event.kind === "started")?.plan ?? [];
  let from = 0;
  const rows = plan.map(({ id, minutes }) => {
    const row = `  ${clockText(from * 60_000)}  ${String(minutes).padStart(2)} min  ${titleOf(id)}`;
    from += minutes;
    return row;
  });
  const at = system.twists[0]?.at ?? 0;
  const twist = interviewerOf(session).isTwistTimed
    ? `  ${clockText(setup.minutes * 60_000 * at)}  a requirement changes`
    : "  After the challenges, a requirement changes.";
  return [
    `${system.title}: ${setup.minutes} minutes, seniority ${setup.level}, role ${setup.role}, seed ${setup.seed}`,
    "",
    ...rows,
    ...(system.twists.length === 0 ? [] : ["", twist]),
  ].join("\n");
}

/** Formats an event for the candidate. Empty if there is nothing to print. */
export function eventText(session: Session, event: SessionEvent, { width, style }: Page): string {
  // Prints nothing for an untimed changed requirement, because the next question states it.
  if (event.kind === "twist" && !interviewerOf(session).isTwistTimed) return "";
  const time = style.dim(clockText(event.at));
  const lines = speechFor(session, event).map(({ tone, label, text: said, typed = "" }) => {
    const text = withoutControls(`${said} ${typed}`.trim());
    if (tone === "heading") return `\n${time} ${style.bold(label)}\n${wrap(text, width)}`;
    const body =
      tone === "quiet"
        ? style.dim(text)
        : `${(tone === "warning" ? style.yellow : style.bold)(label)} ${text}`;
    return wrap(body, width, `${time} `, " ".repeat(clockText(0).length + 1));
  });
  return lines.join("\n");
}
