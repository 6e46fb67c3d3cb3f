import { statementOf } from "../../graders/designs/index.ts";
import {
  type ChoiceQuestion,
  choiceQuestions,
  gradeNow,
  isWhy,
  numberedSteps,
  openEntry,
  questionIn,
  stepInQuestion,
  tickedQuestionId,
  type OpenProbe,
  weakPoints,
} from "../../graders/rounds/index.ts";
import type { Round } from "./round.ts";
import { bulletList, paragraphs } from "./tool.ts";

const YOUR_LEAD =
  "You lead this part. Ask one or two questions of your own about what they say: a number behind a claim, the price, or when the alternative would win. Call next_question only after that.";
const GIVING_UP = "If they pass, or have failed twice, call next_question with leaveOpen.";

/** The question to ask now, and how to go on. A probe's hint and worked answer never come out here. */
export function questionText(round: Round): string {
  const { open, followUp, events } = round.session;
  if (open === undefined) {
    const scripted = events.findLast((event) => event.kind === "follow-up");
    return followUp?.isAnswered === false
      ? `A follow-up, which is not scored: ${scripted?.ask}\nFit it to what is on the board. Discuss their answer, then call next_question. If they pass, call it with leaveOpen.`
      : "kata has no further question. Let the candidate sum up, then call finish_round.";
  }
  const { probe, isPredicting } = open;
  if (isPredicting)
    return `Ask for a prediction: ${probe.ask}\nkata shows what happens once you have recorded their answer and called next_question${probe.choices === undefined ? "" : " with predictedBox"}. Draw any fix only after that.`;
  const asked = openEntry(round.session, round.sheet);
  const diagram = asked && stepInQuestion(asked).diagram;
  const since = events.slice(events.findLastIndex(({ kind }) => kind === "probe"));
  const latest = since.findLast((event) => event.kind === "figure" || event.kind === "remark");
  const ask = latest?.text ?? probe.ask;
  return paragraphs(
    directions(open, ask),
    asked &&
      diagram &&
      bulletList(
        `The steps of ${diagram.id}, for draw's \`changes\`:`,
        numberedSteps(asked.design, diagram),
      ),
    isWhy(probe) &&
      bulletList(
        "Listen for these points. Never read them out, or lead to them:",
        probe.points ?? [],
      ),
    asked?.item?.kind === "write" && asked.item.part === "api" && missingOperations(round),
    choicesText(openChoices(round)),
  );
}

function directions({ probe }: OpenProbe, ask: string): string {
  switch (probe.topic) {
    case "estimate":
      return `Missing, or far off by the current requirements. ${ask}\nDraw their number. ${GIVING_UP}`;
    case "silence":
      return `Not on the board yet: ${ask}\nIf the candidate has already said it, draw it now. Otherwise ask, and suggest nothing. ${GIVING_UP}`;
    case "weakness":
      return `The design breaks: ${ask}\nTell them what goes wrong for the user, in your own words, without any fix that this finding suggests. Draw their change, and call next_question to test it. ${GIVING_UP}`;
    case "weakest":
    case "choice":
    case "talk":
      if (probe.entry !== undefined)
        return `Ask: ${ask}\nRecord their answer, then call next_question for kata's verdict.`;
      if (isWhy(probe)) return `Ask why, in your own words: ${ask}\n${YOUR_LEAD}`;
      return `Discuss: ${ask}\nFollow up on the price of their answer. Draw only what they decide to change now, then call next_question.`;
  }
}

/** The open question's choices, if it has any. */
export function openChoices({ session, sheet }: Round): ChoiceQuestion | undefined {
  const item = openEntry(session, sheet)?.item;
  const question = questionIn(item);
  return choiceQuestions(session, sheet.text).find(({ id, step, choices }) =>
    question === undefined
      ? id === tickedQuestionId(item)
      : step?.lines.includes(question.lines[0] ?? 0) &&
        choices.every((it) => question.choices.some(({ answer }) => answer === it.id)),
  );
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
