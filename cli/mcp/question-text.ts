import { diagnosticKey, statementOf } from "../../graders/designs/index.ts";
import {
  type ChoiceQuestion,
  choiceQuestions,
  gradeNow,
  isWhy,
  type OpenProbe,
  spokenQuestion,
  type WeakPoint,
  weakPoints,
} from "../../graders/rounds/index.ts";
import type { Round } from "./round.ts";
import { bulletList, paragraphs } from "./tool.ts";

const YOUR_LEAD =
  "You lead this part. Ask one or two questions of your own about what they say: a figure behind a claim, the price, or when the alternative would win. Call next_question only after that.";
const GIVING_UP = "If they pass, or have failed twice, call next_question with leaveOpen.";

/** The question to ask now, and how to go on. A probe's hint and worked answer never come out here. */
export function questionText(round: Round): string {
  const { open, followUp, events } = round.session;
  if (open === undefined) {
    const scripted = events.findLast((event) => event.kind === "follow-up");
    return followUp?.isAnswered === false
      ? `A follow-up, which earns no points: ${scripted?.ask}\nFit it to what is on the board. Discuss their answer, then call next_question. If they pass, call it with leaveOpen.`
      : "kata has no further question. Let the candidate sum up, then call finish_round.";
  }
  const { probe, isPredicting } = open;
  if (isPredicting)
    return `Ask for a prediction: ${probe.ask}\nkata shows what happens once you have recorded their answer and called next_question${probe.choices === undefined ? "" : " with predictedBox"}. Draw any fix only after that.`;
  const point = openPoint(round);
  const since = events.slice(events.findLastIndex(({ kind }) => kind === "probe"));
  const latest = since.findLast((event) => event.kind === "figure" || event.kind === "remark");
  const ask = latest?.text ?? probe.ask;
  const sizes =
    point?.check.id === "sizes"
      ? point.check.faults.filter((it) => it !== point.fault && it.isQuestion === true)
      : [];
  return paragraphs(
    directions(open, ask),
    bulletList("Ask for all sizes in one question. These are missing too:", sizes.map(statementOf)),
    isWhy(probe) &&
      bulletList(
        "Listen for these points. Never read them out, or lead to them:",
        probe.points ?? [],
      ),
    point?.key === "part.api" && missingOperations(round),
    choicesText(openChoices(round)),
  );
}

function directions({ probe }: OpenProbe, ask: string): string {
  switch (probe.topic) {
    case "estimate":
      return `Missing, or far off by the current requirements. ${ask}\nDraw their figure. ${GIVING_UP}`;
    case "silence":
      return `Not on the board yet: ${ask}\nIf the candidate has already said it, draw it now. Otherwise ask, and suggest nothing. ${GIVING_UP}`;
    case "weakness":
      return `Weakest point: ${ask}\nTell them what goes wrong for the user, in your own words, without any fix that this finding suggests. Draw their change, and call next_question to test it. ${GIVING_UP}`;
    case "choice":
      return `The candidate chooses the first deep dive. Offer them these parts, or any one of their boxes, and recommend none:\n${spokenQuestion(probe)}\nRecord their answer, then call next_question with deepDive: the letter, or the box's name. If they leave it to you, call it with leaveOpen.`;
    case "talk":
      if (isWhy(probe)) return `Ask why, in your own words: ${ask}\n${YOUR_LEAD}`;
      return `Discuss: ${ask}\nFollow up on the price of their answer. Draw only what they decide to change now, then call next_question.`;
  }
}

/** The open question's choices, if it has any. */
export function openChoices(round: Round): ChoiceQuestion | undefined {
  const { check, question } = openPoint(round) ?? {};
  return choiceQuestions(round.session, round.sheet.text).find(({ id, step }) =>
    question === undefined
      ? check?.id === `question.${id}`
      : step?.key === diagnosticKey(question) && step.line === question.lines[0],
  );
}

/** The weak point that the open question is about, or the earlier fault that now hides it. */
function openPoint({ session, sheet }: Round): WeakPoint | undefined {
  const probe = session.open?.probe;
  if (probe?.topic !== "silence" && probe?.topic !== "weakness") return undefined;
  const points = weakPoints(gradeNow(session, sheet.text));
  return points.find(({ key }) => key === probe.key) ?? points[0];
}

/** The sheet itself lists these, so naming them gives nothing away. */
export function missingOperations({ session, sheet }: Round): string {
  const { operations } = gradeNow(session, sheet.text).api;
  const missing = operations.filter(({ required, line }) => required && line === undefined);
  return bulletList(
    "kata recognizes no operation for:",
    missing.map(({ label }) => label),
  );
}

/** The drawn requests that do not do their job, since the assistant may have caused that itself. */
export function brokenRequests({ session, sheet }: Round): string {
  const broken = weakPoints(gradeNow(session, sheet.text)).filter(
    ({ check, fault }) =>
      check.id.startsWith("request.") && fault.isGate && fault.isQuestion !== true,
  );
  return bulletList(
    "These requests fail as drawn. If the candidate did describe what is missing, draw it with `correction`. Otherwise leave it:",
    broken.map(({ check, fault }) => `${check.label}: ${statementOf(fault)}`),
  );
}

function choicesText(asked: ChoiceQuestion | undefined): string {
  if (asked === undefined) return "";
  return bulletList(
    `Question ID: ${asked.id}${asked.step === undefined ? "" : `, at ${asked.step.text}`}. Never read these choices out. Draw one, even a wrong one, only if the candidate has said every part of it. Otherwise ask once more what exactly they mean. If still none fits, say that kata cannot score their answer, and offer take_hint, which lists the choices:`,
    asked.choices.map(({ id, meaning }) => (meaning === "" ? id : `${id}: ${meaning}`)),
  );
}
