import { z } from "zod";
import {
  changedSteps,
  correctByLastDrawing,
  correctFirstDesign,
  designRevisionOf,
  Dictation,
  drawDictation,
  type DrawnDictation,
  gradeNow,
  isAboutRight,
  isAsAssistantLeftIt,
  isReplacingMistake,
  refusal,
  revisionOf,
  stepQuestions,
  undoInFirstDesign,
  undone,
  unquotedSentences,
  type UntimedEvent,
  wasSaidEarly,
  withheldInputs,
} from "../../../graders/rounds/index.ts";
import { designText } from "../../workspace/designs/design-text.ts";
import { respell } from "../respell.ts";
import { blankLine } from "../round-status.ts";
import { Round } from "../round.ts";
import { bulletList, defineTool, paragraphs } from "../tool.ts";

const CORRECTED = "The correction also counts for the candidate's first design.";

export const DRAW = defineTool({
  name: "draw",
  title: "Put what was said on the board",
  description:
    "Draws what the candidate said, in their names, mistakes included. Add nothing. Each `quote` copies their words. Returns what kata read.",
  input: Dictation.extend({
    revision: z.string().max(20).optional().describe("Only if a refusal asks for it"),
    correction: z.boolean().optional().describe("Only for your own misdrawing or omission"),
    undo: z.boolean().optional().describe("Takes back your last drawing"),
  }),
  isReadOnly: false,
  async run(call, { revision, undo = false, correction = false, ...sent }) {
    const round = await Round.underWay(call);
    const { session } = round;
    requireBoardRead(round, revision);
    const dictation = respell(sent, round);
    const isEmpty = Object.values(dictation).every((items = []) => items.length === 0);
    const start = undo ? withoutLastDrawing(round) : round.sheet.text;
    const drawn = drawDictation(session, start, dictation);
    const isAllLeftOut = !isEmpty && Object.values(drawn.accepted).flat().length === 0;
    const late =
      correction && !undo && (isEmpty || isAllLeftOut) ? lateCorrection(round, dictation) : [];
    if (late.length > 0) {
      await round.log(late);
      return `${correctionText(late)} Revision: ${revisionOf(start)}`;
    }
    if (isAllLeftOut) throw refusalOf(drawn);
    const earlier = [...session.events];
    // An undo counts as fixing the assistant's mistake, unless it comes with new words from the candidate, who has
    // then changed their mind.
    const wasMisdrawn = isEmpty || correction || wasSaidEarly(session, drawn.drawing.quotes);
    const outcomes = [
      undo && (await takeBack(round, start, wasMisdrawn)),
      !isEmpty && (await save(round, drawn, correction || isReplacingMistake(session))),
      undo &&
        !wasMisdrawn &&
        session.snapshots.size > 0 &&
        "This counts as the candidate's change. If you had misdrawn it, send the new drawing again with `correction`.",
    ];
    const { text } = round.sheet;
    const unstated = stepQuestions(session, text).filter((it) => it.isAboutReading !== true).length;
    return paragraphs(
      `${outcomes.filter(Boolean).join(" ") || "There was nothing to draw."} Revision: ${revisionOf(text)}`,
      bulletList(
        "Left out, and not on the board:",
        drawn.leftOut.map(({ name, error }) => `${name}: ${error.why}. ${error.hint}`),
      ),
      readBack(round, start),
      drawn.remarks.join("\n"),
      bulletList(
        "Drawn as said, but kata does not guess what it means. If the candidate has said it, redraw it or send `answers`. Otherwise next_question asks:",
        drawn.ambiguities,
      ),
      (drawn.accepted.decisions ?? []).length > 0 &&
        "Notes are not tested. If a note has one box calling, reading or writing another, draw that as a step too.",
      bulletList("Tell the candidate:", estimateVerdicts(round, drawn.accepted)),
      drawn.sheet !== start &&
        drawn.leftOut.length === 0 &&
        bulletList(
          "No drawing quotes these sentences of their last turn. Draw any decision that the board lacks:",
          unquotedSentences(session, earlier, text),
        ),
      blankLine(round),
      unstated > 0 &&
        `Steps whose key, guard or other detail was not stated: ${unstated}. When the candidate pauses, next_question asks.`,
    );
  },
});

/**
 * Refuses to draw if the candidate has edited the board since the assistant last saw it, so that the edit is not
 * overwritten.
 */
function requireBoardRead({ session, sheet: { text } }: Round, revision: string | undefined): void {
  if (revision === revisionOf(text) || isAsAssistantLeftIt(session, text)) return;
  throw refusal(
    "the board has changed since that revision",
    paragraphs(
      "Keep what the candidate has drawn or undone, and draw again with this revision.",
      `Revision: ${revisionOf(text)}`,
      designText(session.system, text),
    ),
  );
}

/**
 * The events that make the last drawing a correction of the first design after all. For a call with only
 * `correction`, or with the same drawing again, as kata's earlier result requested.
 */
function lateCorrection({ session, sheet }: Round, dictation: Dictation): UntimedEvent[] {
  const { quotes = [] } = session.drawings.at(-1) ?? {};
  const isSame = Object.values(dictation)
    .flat()
    .every((it) => it === undefined || quotes.includes(typeof it === "string" ? it : it.quote));
  return isSame && wasSaidEarly(session, quotes) ? correctByLastDrawing(session, sheet.text) : [];
}

function refusalOf({ leftOut }: DrawnDictation): Error {
  const reasons = new Set(leftOut.map(({ error }) => error.why));
  const nextSteps = new Set(leftOut.map(({ error }) => error.hint));
  return refusal([...reasons].join("; "), [...nextSteps].join("\n"));
}

async function save(round: Round, drawn: DrawnDictation, isCorrection: boolean): Promise<string> {
  const { session } = round;
  const { sheet, drawing, accepted } = drawn;
  const unchanged =
    drawn.remarks.length > 0 ? "The board has not changed." : "The board already says this.";
  const isChange = sheet !== round.sheet.text;
  const corrections = isCorrection ? correctFirstDesign(session, accepted, sheet) : [];
  if (isChange) await round.saveSheet(sheet);
  const revision = designRevisionOf(round.sheet.text);
  const event = {
    kind: "drawn",
    ...drawing,
    revision,
    ...(isCorrection && { isCorrection }),
  } as const;
  await round.log([...(isChange ? [event] : []), ...corrections]);
  return [
    isChange ? `Drawn: ${drawing.summary}.` : unchanged,
    corrections.length > 0 && correctionText(corrections),
    isChange &&
      !isCorrection &&
      lateCorrection(round, {}).length > 0 &&
      "The candidate said this before kata's last questions, so it may belong to their first design. If you had misdrawn it or left it out, call draw with only `correction`.",
  ]
    .filter(Boolean)
    .join(" ");
}

function correctionText(events: readonly UntimedEvent[]): string {
  return [CORRECTED, ...events.flatMap((it) => (it.kind === "closed" ? it.text : []))].join(" ");
}

/**
 * Lists the changed steps as kata parsed them. Once the first design is complete, it also tells the assistant to
 * confirm them with the candidate.
 */
function readBack({ session, sheet }: Round, before: string): string {
  const lists = changedSteps(session.system, before, sheet.text).map(
    ({ id, title, added, removed }) =>
      [
        `In ${title} (${id}):`,
        ...added.map(({ number, sentence }) => `${number}. ${sentence}`),
        ...removed.map((sentence) => `Gone: ${sentence}`),
      ].join("\n"),
  );
  if (lists.length === 0) return "";
  const check =
    "kata read these changed steps. Redraw any that says more or less than the candidate did.";
  const confirm = session.snapshots.has("own") ? " Tell them briefly what you drew." : "";
  return [check + confirm, ...lists].join("\n");
}

function withoutLastDrawing({ session, sheet }: Round): string {
  const last = session.drawings.at(-1);
  const text = last && undone(sheet.text, last.undoPatch);
  if (text !== undefined) return text;
  throw refusal(
    last === undefined
      ? "you have no drawing to take back"
      : "the candidate has since edited that part of the worksheet",
    "Call read_design, and draw the correction that they want.",
  );
}

async function takeBack(round: Round, sheet: string, wasMisdrawn: boolean): Promise<string> {
  const { summary } = round.session.drawings.at(-1) ?? {};
  await round.saveSheet(sheet);
  const revision = designRevisionOf(round.sheet.text);
  const inFirstDesign = wasMisdrawn ? undoInFirstDesign(round.session) : [];
  await round.log([...inFirstDesign, { kind: "undone", revision }]);
  return `Taken back: ${summary}.`;
}

/** Says whether each estimate is about right, too high or too low. kata's own interviewer reveals no more than that. */
function estimateVerdicts({ session, sheet }: Round, { estimates = [] }: Dictation): string[] {
  const report = gradeNow(session, sheet.text);
  return report.estimates.rows
    .filter((row) => estimates.some(({ id }) => id === row.id))
    .map(({ id, value = 0, expected, credit }) => {
      const side = value > expected ? "high" : "low";
      const unknown = withheldInputs(session, id).map(
        (it) => session.system.assumptions[it]?.label,
      );
      if (!isAboutRight(report, id) && unknown.length > 0)
        return `${id} is too ${side}\n  First give them the figures that they lacked, from look_up: ${unknown.join(" | ")}`;
      if (!isAboutRight(report, id)) return `${id} is too ${side}`;
      return `${id} is ${credit < 1 ? `about right, on the ${side} side` : "about right"}`;
    });
}
