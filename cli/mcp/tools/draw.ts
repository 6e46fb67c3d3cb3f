import { z } from "zod";
import {
  candidateText,
  Dictation,
  drawDictation,
  drawnFrom,
  gradeNow,
  isAboutRight,
  refusal,
  revisionOf,
  type Session,
  stepQuestions,
  undone,
  unquotedSentences,
  correctFirstDesign,
  isReplacingMistake,
  undoInFirstDesign,
  wasSaidEarly,
} from "../../../graders/rounds/index.ts";
import { respell } from "../respell.ts";
import { blankLine } from "../round-status.ts";
import { Round } from "../round.ts";
import { bulletList, defineTool, paragraphs } from "../tool.ts";

export const DRAW = defineTool({
  name: "draw",
  title: "Put what was said on the board",
  description:
    "Puts what the candidate said on the interview's board, mistakes and gaps included. Each item needs a quote from their recorded turns. Add no box, step, size, column or technique that they did not state. The result judges estimates, but not the design.",
  input: Dictation.extend({
    revision: z.string().max(20).describe("The last revision that a tool returned"),
    correction: z
      .boolean()
      .optional()
      .describe(
        "Set this if you correct your own mistake or omission, so that it costs the candidate nothing. Never for a change that the candidate makes",
      ),
    undo: z.boolean().optional().describe("Takes back your last drawing, instead of drawing"),
  }),
  isReadOnly: false,
  async run(call, { revision, undo = false, correction = false, ...sent }) {
    const round = await Round.underWay(call);
    const dictation = respell(sent, round);
    if (revision !== revisionOf(round.sheet.text))
      throw refusal(
        "the board has changed since that revision",
        "Call read_design, and keep what the candidate has drawn or undone.",
      );
    if (undo === Object.values(dictation).some((items = []) => items.length > 0))
      throw refusal(
        "a call must either draw or undo",
        "Send something to draw, or `undo` by itself.",
      );
    const outcome = undo
      ? await takeBack(round)
      : await draw(round, dictation, correction || isReplacingMistake(round.session));
    const { session, sheet } = round;
    const isDrawn = revisionOf(sheet.text) !== revision;
    const lastTurn = session.events.filter((event) => candidateText(event) !== "").slice(-1);
    const unstated = stepQuestions(session, sheet.text).length;
    return paragraphs(
      `${outcome} Revision: ${revisionOf(sheet.text)}`,
      !undo && isDrawn && fixToConfirm(session),
      (dictation.decisions ?? []).length > 0 &&
        "Notes are not tested. If a note has one box calling, reading or writing another, draw that as a step too.",
      bulletList("Tell the candidate:", estimateVerdicts(round, dictation)),
      !undo &&
        bulletList(
          "No drawing quotes these sentences of their last turn. Draw any decision among them:",
          unquotedSentences(session, lastTurn),
        ),
      blankLine(round),
      unstated > 0 &&
        `Steps whose key, guard or other detail was not stated: ${unstated}. When the candidate pauses, next_question asks.`,
    );
  },
});

async function draw(round: Round, dictation: Dictation, isCorrection: boolean): Promise<string> {
  const { session } = round;
  const { sheet, drawing, lost, readings } = drawDictation(session, round.sheet.text, dictation);
  const isChange = sheet !== round.sheet.text;
  const corrections = isCorrection ? correctFirstDesign(session, dictation, sheet) : [];
  if (isChange) await round.saveSheet(sheet);
  const drawn = { kind: "drawn", ...drawing, ...(isCorrection && { isCorrection }) } as const;
  await round.log([...(isChange ? [drawn] : []), ...corrections]);
  return [
    isChange ? `Drawn: ${drawing.summary}.` : "The board already says this.",
    ...readings,
    isCorrection && "The correction also counts for the candidate's first design.",
    ...corrections.map((event) => event.kind === "closed" && event.text),
    !isCorrection &&
      wasSaidEarly(session, drawing.quotes) &&
      "The candidate said this before kata's last questions, so it may belong to their first design. If you had misdrawn it or left it out, send it again with `correction`.",
    lost.length > 0 &&
      `These answers are gone with their steps: ${lost.join(", ")}. If that is not what the candidate meant, undo this.`,
  ]
    .filter((it) => it !== false)
    .join(" ");
}

/** The last drawing beside its quotes, once the first design is done. The candidate may not be watching the board. */
function fixToConfirm({ drawings, snapshots }: Session): string {
  const last = drawings.at(-1);
  if (last === undefined || !snapshots.has("own")) return "";
  return bulletList(
    "kata checked that the candidate said these words, but not what they mean. Tell the candidate briefly what you drew, so that they can correct it:",
    drawnFrom(last).map(({ parts, words }) => `${parts}, from ${words}`),
  );
}

async function takeBack(round: Round): Promise<string> {
  const last = round.session.drawings.at(-1);
  const sheet = last && undone(round.sheet.text, last.undoPatch);
  if (last === undefined || sheet === undefined)
    throw refusal(
      last === undefined
        ? "you have no drawing to take back"
        : "the candidate has since edited that part of the worksheet",
      "Call read_design, and draw the correction that they want.",
    );
  await round.saveSheet(sheet);
  await round.log([...undoInFirstDesign(round.session), { kind: "undone" }]);
  return `Taken back: ${last.summary}.`;
}

/** As much as kata's own interviewer says about a spoken estimate. */
function estimateVerdicts({ session, sheet }: Round, { estimates = [] }: Dictation): string[] {
  const report = gradeNow(session, sheet.text);
  return report.estimates.rows
    .filter((row) => estimates.some(({ id }) => id === row.id))
    .map(({ id, value = 0, expected, credit }) => {
      const side = value > expected ? "high" : "low";
      if (!isAboutRight(report, id)) return `${id} is too ${side}`;
      return `${id} is ${credit < 1 ? `${side}, but close enough to go on` : "about right"}`;
    });
}
