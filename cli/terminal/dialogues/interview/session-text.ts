import { withoutControls } from "../../../../graders/model/index.ts";
import {
  clockText,
  floorOf,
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
  "undo   take back the table, operation or size that was last put on your sheet",
];

export function commandsText(role: SessionRole): string {
  return [
    "Sections move on when their time is up. Type a command on a line by itself:",
    ...COMMANDS,
    role === "solo"
      ? "Otherwise, type what you would say aloud: questions, answers and thoughts."
      : "Anything else you type is saved as a note.",
  ].join("\n");
}

/** All that a candidate needs to know at the start. */
export function openingText({ setup }: Session): string {
  const typing =
    setup.role === "solo" ? "Type what you would say aloud." : "What you type is saved as a note.";
  return `You have ${setup.minutes} minutes. ${typing} Type "ready" when you have finished a step, and "help" for the schedule and all commands.`;
}

/** The schedule: when each section begins, and when the twist comes. */
export function scheduleText({ plan, system, setup, isReactive }: Session): string {
  let from = 0;
  const rows = plan.map(({ id, minutes }) => {
    const row = `  ${clockText(from * 60_000)}  ${String(minutes).padStart(2)} min  ${titleOf(id)}`;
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
      : [
          "",
          isReactive
            ? "  Once your design holds up, a requirement changes."
            : `  ${clockText(setup.minutes * 60_000 * at)}  a requirement changes`,
        ]),
  ].join("\n");
}

/** Formats an event for the candidate. Empty if there is nothing to print. */
export function eventText(session: Session, event: SessionEvent, { width, style }: Page): string {
  const time = style.dim(clockText(event.at));
  const lines = speechFor(session, event).map(({ tone, label, text: raw }) => {
    const text = withoutControls(raw);
    if (tone === "heading") return `\n${time} ${style.bold(label)}\n${wrap(text, width)}`;
    const body =
      tone === "quiet"
        ? style.dim(text)
        : `${(tone === "warning" ? style.yellow : style.bold)(label)} ${text}`;
    return wrap(body, width, `${time} `, " ".repeat(clockText(0).length + 1));
  });
  return lines.join("\n");
}

/** The paragraphs that say whose turn it is and how to go on, where kata's interviewer waits for the candidate. */
export function floorParagraphs(session: Session, { width, style }: Page): string[] {
  if (!session.isReactive || session.isPaused) return [];
  const { whose, task, ready, canPass, canUndo, offers } = floorOf(session);
  const passing = canPass ? "Type hint for a nudge, or pass to leave it open." : undefined;
  const how =
    session.open === undefined
      ? "You can ask one of these by typing its number:"
      : "You can ask one of these by typing /ask and its number:";
  const questions = offers.map((ask, at) => `${at + 1}. ${withoutControls(ask)}`);
  const indent = " ".repeat(clockText(0).length + 1);
  return [
    offers.length > 0 && [how, ...questions].join("\n"),
    canUndo && "Type undo to take that back.",
    [`${whose}.`, task, ready?.typed, passing].filter((it) => it !== undefined).join(" "),
  ].flatMap((text) => (text === false ? [] : style.dim(wrap(text, width, indent, indent))));
}
