import { posix } from "node:path";
import { z } from "zod";
import {
  assistantOpinion,
  CONCERN_KINDS,
  ownDesign,
  unposedEntries,
  revisionOf,
  scoreRound,
  type Session,
  taskQuestions,
  unaskedSilence,
  unquotedSentences,
  writtenAnswer,
} from "../../../graders/rounds/index.ts";
import { debriefOf, withRating } from "../../../graders/study/index.ts";
import {
  findingsMarkdown,
  firstScreenMarkdown,
  workMarkdown,
} from "../../workspace/rounds/design/debrief-markdown.ts";
import { apiLines } from "../../ui/worksheet/api-lines.ts";
import { dataModelLines } from "../../ui/worksheet/data-model-lines.ts";
import { headline } from "../../ui/worksheet/report-line.ts";
import { scoreRows, verdictText } from "../../ui/worksheet/report-summary.ts";
import { designText } from "../../workspace/designs/design-text.ts";
import { isSameName } from "../match-name.ts";
import { missingOperations, brokenRequests } from "../question-text.ts";
import { Round } from "../round.ts";
import { bulletList, defineTool, type Host, paragraphs } from "../tool.ts";

const MAX_SENTENCES = 5;

const DEBRIEF =
  "Now tell the candidate this as it is, with the same verdict, each thing to work on, and the report's path. Call your ratings and corrections your opinion. Add no praise to soften a poor result. `kata mock --report` lets them rate their answers against model answers: do not do that for them.";
const DEBRIEF_IN_APP =
  "The candidate reads this in the report. Give no debrief: reply only “Done”.";
const ASK_FOR_RUBRIC =
  "Now call finish_round with `rubric`, before any debrief. For each row that came up, give the `score` that fits most of the conversation, a `quote` of at least four recorded words of the candidate, and one sentence each, addressed to them, as `reason` and `nextStep`. Rate what they reached unaided. Confidence, fluency and jargon do not count.";
const ASK_FOR_CLAIMS =
  "Send `falseClaims`: each false statement of the candidate about a technology, with its `quote`, a one-sentence `correction`, and `wasRetracted` if they took it back. Send [] if there was none. As `concerns`, send at most three others, each with its `quote` and the `problem` in one sentence: a `design flaw` in their own design that you are sure of and that kata has not named, or a `weak answer`, such as a trade-off without its cost.";

/*
 * These fields have no descriptions, since schemas are sent before the interview starts. The result that asks for
 * them explains them.
 */
const Text = z.string().trim().max(2000);
const Rating = z.strictObject({
  row: z.string().max(100),
  score: z.int().min(1).max(4).optional(),
  quote: Text.optional(),
  reason: Text.optional(),
  nextStep: Text.optional(),
});
const FalseClaim = z.strictObject({
  quote: Text,
  correction: Text.min(1),
  wasRetracted: z.boolean().optional(),
});

const Concern = z.strictObject({ kind: z.enum(CONCERN_KINDS), quote: Text, problem: Text.min(1) });

export const FINISH_ROUND = defineTool({
  name: "finish_round",
  title: "Finish the interview",
  description:
    "Call it without arguments to check the board, then with `revision` to end the interview for good, then with `rubric`, `falseClaims` and `concerns` for the debrief.",
  input: z.strictObject({
    revision: z.string().max(20).optional(),
    rubric: z.array(Rating).max(20).optional(),
    falseClaims: z.array(FalseClaim).max(20).optional(),
    concerns: z.array(Concern).max(20).optional(),
  }),
  isReadOnly: false,
  tellsClock: true,
  async run(call, { revision, rubric = [], falseClaims, concerns = [] }) {
    const { rounds } = call.workspace;
    const round = await latestRound(call);
    const { session, sheet, stored } = round;
    const { id } = stored;
    const hasOpinion = [...rubric, ...(falseClaims ?? []), ...concerns].length > 0;
    // An empty `falseClaims` means "none" only once an opinion exists. Before that, a model may just be filling each
    // array with [].
    const saysNoneWasFalse = falseClaims !== undefined && assistantOpinion(session) !== undefined;
    const ratings = rubric.map((it) => ({
      ...it,
      row: rowMeant(session, it.row),
      reason: it.reason ?? "",
    }));
    if (revision === revisionOf(sheet.text) && !session.isDone)
      await round.log([{ kind: "snapshot", of: "final", text: sheet.text }, { kind: "done" }]);
    if (!session.isDone)
      return paragraphs(lastCheck(round), hasOpinion && "Your opinion is not recorded yet.");
    await rounds.finish({ id });
    if (!hasOpinion && !saysNoneWasFalse) return await resultText(call, round, []);
    const problems = await rounds.addOpinion({ id, ratings, falseClaims, concerns });
    return await resultText(call, await Round.read(call, id), problems);
  },
});

/** A row can be named by its ID or by its label. */
function rowMeant({ system: { rubric } }: Session, name: string): string {
  return (
    rubric.find(({ id, label }) => isSameName(id, name) || isSameName(label, name))?.id ?? name
  );
}

/** The interview in progress, or else the last one that ended. */
async function latestRound(host: Host): Promise<Round> {
  const { open, past } = await host.workspace.rounds.overview();
  const id = host.appRound ?? (open?.format === "design" ? open.id : past[0]?.id);
  const round = id === undefined ? undefined : await Round.read(host, id);
  // An interview that has ended may still need to be recorded, or to get its rubric.
  if (round?.session.isDone === true && (round.stored.state === "open" || round.session.isAssisted))
    return round;
  return await Round.underWay(host);
}

function lastCheck(round: Round): string {
  const { session, sheet } = round;
  const design = ownDesign(session, sheet);
  const unanswered = taskQuestions(session, sheet.text).filter(
    ({ id }) => writtenAnswer(sheet.text, { part: "question", id }) === "",
  );
  return paragraphs(
    "The interview has not ended yet. kata will score this board:",
    designText(session.system, sheet.text),
    missingOperations(round),
    brokenRequests(round),
    bulletList(
      "Without an answer:",
      unanswered.map(({ id, ask }) => `${id}: ${ask}`),
    ),
    bulletList(
      "No drawing quotes these sentences of the candidate:",
      unquotedSentences(session, session.events).slice(-MAX_SENTENCES),
    ),
    unaskedSilence(session, sheet) &&
      "kata has no verdict until a few more questions are answered. Unless the candidate has to stop, call next_question first.",
    design !== undefined &&
      unposedEntries(session, design).some(({ challenge }) => challenge !== undefined) &&
      "Some challenges have not been posed yet. Unless the candidate has to stop, call next_question first.",
    `Check that each call they described, even in an API line or a note, is a step of its request. Draw any decision that the board lacks, and remove anything that they did not say. Then call finish_round with the revision, now ${revisionOf(sheet.text)}.`,
  );
}

/** Until there is an opinion, returns kata's result and asks for one. After that, returns the report's first screen. */
async function resultText(
  { workspace, appRound }: Host,
  { session, sheet, stored }: Round,
  problems: readonly string[],
): Promise<string> {
  const handedIn = session.snapshots.get("final") ?? sheet.text;
  const { grade, written } = await workspace.rounds.report({ id: stored.id });
  const debrief = withRating(debriefOf(session, grade), session);
  const isInApp = appRound !== undefined;
  const report =
    !isInApp && `The report, with worked answers: ${posix.dirname(stored.sheetPath)}/report.md`;
  const leftOut = bulletList(
    "Not recorded. Before the debrief, correct these and send them again:",
    problems,
  );
  const opinion = assistantOpinion(session);
  if (opinion === undefined)
    return paragraphs(
      `The interview has ended.${isInApp ? "" : " Record no more turns."}`,
      // Only an interview that this call has ended, since today's grade of an earlier one may not be its own.
      stored.state === "open" && gradeText(session, handedIn),
      ...(written ? [written.page] : [...workMarkdown(debrief), ...findingsMarkdown(debrief)]),
      report,
      leftOut,
      rubricText(ASK_FOR_RUBRIC, session.system.rubric),
      ASK_FOR_CLAIMS,
    );
  const unrated = session.system.rubric.filter(({ id }) =>
    opinion.ratings.every(({ row }) => row !== id),
  );
  return paragraphs(
    leftOut,
    debrief.reached?.conversation === undefined &&
      rubricText(
        "A verdict needs more than half of the rows. If any of these came up, send it first. Otherwise go on to the debrief.",
        unrated,
      ),
    opinion.falseClaims === undefined && ASK_FOR_CLAIMS,
    ...firstScreenMarkdown(debrief),
    report,
    isInApp ? DEBRIEF_IN_APP : DEBRIEF,
  );
}

function gradeText(session: Session, sheet: string): string {
  const { best } = scoreRound(session, sheet);
  const gaps = [...dataModelLines(best, "assistant"), ...apiLines(best, "assistant")].filter(
    ({ mark }) => mark === "bad" || mark === "part",
  );
  return paragraphs(
    // Omits the points here, since the interview's rounded points follow below.
    verdictText(best, ["points", "openQuestions"]),
    scoreRows(best)
      .map((row) => `${row.label} ${row.score}`)
      .join(", "),
    bulletList(
      "Gaps in the data model and the API:",
      gaps.map((gap) => {
        const labeled = { ...gap, subject: gap.label ?? gap.subject };
        return [headline(labeled, "assistant"), gap.more].filter(Boolean).join("; ");
      }),
    ),
  );
}

/** Empty if there are no rows. */
function rubricText(request: string, rows: Session["system"]["rubric"]): string {
  return bulletList(
    request,
    rows.map(
      ({ id, anchors }) => `${id}: ${anchors.map((text, at) => `(${at + 1}) ${text}`).join(" ")}`,
    ),
  );
}
