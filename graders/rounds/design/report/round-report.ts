import { plural } from "../../../model/plural.ts";
import type { SessionEvent } from "../session-event.ts";
import type { Session } from "../session.ts";
import { changeText, clockText, titleOf } from "../speech.ts";
import { conversationPart } from "./assistant-parts.ts";
import { compareDesigns } from "./compare-designs.ts";
import { type Exchange, exchangesOf } from "./exchanges.ts";
import { findings, nextSteps } from "./findings.ts";
import type { ReportPart } from "./report-part.ts";
import { type RoundScore, firstDesignFacts, pointsOf } from "./score-round.ts";

const MINUTE_MS = 60_000;

/**
 * The report of an interview. It depends only on the events and the last sheet, so killing and resuming a
 * session does not change it.
 * @param score undefined if the sheet cannot be read
 */
export function roundReport(session: Session, score: RoundScore | undefined): ReportPart[] {
  const { exchanges, others } = exchangesOf(session);
  const { first, final, board } = score ?? {};
  const review =
    first === undefined || final === undefined || board === undefined
      ? []
      : [
          findings(
            first,
            final,
            exchanges,
            session.events.some(({ kind }) => kind === "turn"),
          ),
          nextSteps(first, final, exchanges),
          compareDesigns(first, final, board),
        ];
  const twist = session.events.find(({ kind }) => kind === "twist");
  const notes = others.flatMap((event) =>
    noteLines(event).map((line) => `${clockText(event.at)} ${line}`),
  );
  const parts: ReportPart[] = [
    { title: "Result", blocks: [resultText(session, score), ...unscoredNote(exchanges)] },
    ...review,
    timePart(session),
    {
      title: "Twist",
      blocks: twist === undefined ? [] : [`At ${clockText(twist.at)}: ${changeText(session)}`],
    },
    { title: "Questions and answers", blocks: exchanges.flatMap(exchangeBlocks) },
    {
      title: "Your other notes and questions",
      blocks: notes.length === 0 ? [] : [{ items: notes }],
    },
    conversationPart(session),
  ];
  return parts.filter(({ blocks }) => blocks.length > 0);
}

function resultText({ hints, at, drawings }: Session, score: RoundScore | undefined): string {
  if (score === undefined) return "The worksheet could not be read, so nothing was graded.";
  const { points, final, best } = score;
  const minutes = Math.round(at / MINUTE_MS);
  return [
    `${points} of 100 points in ${minutes} ${plural(minutes, "minute")}, with ${hints} ${plural(hints, "hint")}.`,
    ...firstDesignFacts(score),
    drawings.length > 0 &&
      "Your assistant drew the sheet, and kata alone computed these points from it.",
    best !== final &&
      `A twist never costs points, so your sheet counts as it was before it; after it, it has ${pointsOf(final)}.`,
  ]
    .filter((it) => it !== false)
    .join(" ");
}

/** Full points must not suggest that every question was answered well. */
function unscoredNote(exchanges: readonly Exchange[]): string[] {
  const discussed = exchanges.filter(({ probe }) => probe === undefined || probe.topic === "talk");
  if (discussed.length === 0) return [];
  const answered = discussed.filter(({ events }) =>
    events.some((it) => it.kind === "note" || (it.kind === "turn" && it.speaker === "candidate")),
  );
  return [
    `The points are for your sheet alone. Discussion questions are not scored, though a real interviewer would judge them: you gave an answer here to ${answered.length} of ${discussed.length}.`,
  ];
}

function timePart({ events: [started], plan: replanned, usedMs, totalMs }: Session): ReportPart {
  const row = (
    title: string,
    planned: number,
    used: number,
    allowed: number = planned,
  ): string[] => [
    title,
    clockText(planned),
    clockText(used),
    used > allowed ? clockText(used - allowed) : "",
  ];
  const plan = started?.kind === "started" ? started.plan : [];
  const rows = [
    ...plan.map(({ id, minutes }, at) =>
      row(
        titleOf(id),
        minutes * MINUTE_MS,
        usedMs.get(id) ?? 0,
        Math.max(minutes, replanned[at]?.minutes ?? 0) * MINUTE_MS,
      ),
    ),
    row(
      "all",
      totalMs,
      [...usedMs.values()].reduce((sum, ms) => sum + ms, 0),
    ),
  ];
  const notes = plan.some(({ minutes }, at) => (replanned[at]?.minutes ?? 0) > minutes)
    ? ["Time that you saved went to later sections, and using it does not count as running over."]
    : [];
  return {
    title: "Time",
    blocks: [{ head: ["section", "planned", "used", "over"], rows }, ...notes],
  };
}

function exchangeBlocks(
  { at, ask, worked, events }: Exchange,
  index: number,
  all: readonly Exchange[],
): ReportPart["blocks"] {
  const yours = events.flatMap((event) => {
    if (event.kind === "figure") return [`(${event.text})`];
    if (event.kind === "turn") return event.speaker === "candidate" ? [event.text] : [];
    const isOnSheet =
      event.kind === "closed" &&
      event.outcome === "fixed" &&
      !events.some(({ kind }) => kind === "spoken");
    return isOnSheet ? ["(You settled it on your sheet.)"] : noteLines(event);
  });
  return [
    `${clockText(at)} ${ask}`,
    {
      head: ["your answer", "a worked answer"],
      rows: [
        [yours.join("\n") || "(none)", all[index - 1]?.worked === worked ? "As above." : worked],
      ],
    },
  ];
}

function noteLines(event: SessionEvent): string[] {
  switch (event.kind) {
    case "note":
      return [`${event.tag === undefined ? "" : `(${event.tag}) `}${event.text}`];
    case "question":
      return [`${event.text} Answer: ${event.answer.replaceAll("\n", " ")}`];
    case "hint":
      return [`(Hint: ${event.text})`];
    case "section":
      return event.skipped === true ? [`skipped to ${titleOf(event.id)}`] : [];
    default:
      return [];
  }
}
