import { z } from "zod";
import {
  advance,
  changeText,
  type OpenProbe,
  refusal,
  type Session,
  type SessionEvent,
} from "../../../graders/rounds/index.ts";
import { matchName } from "../match-name.ts";
import { questionText } from "../question-text.ts";
import { clockLine } from "../round-status.ts";
import { Round } from "../round.ts";
import { defineTool, paragraphs } from "../tool.ts";

export const NEXT_QUESTION = defineTool({
  name: "next_question",
  title: "Get the weakest point and its follow-ups",
  description:
    "Tests the board, and returns the one thing to ask now: first what was not stated, then a deep dive with questions on why they chose what they did, then the weakest point, then growth, a changed requirement and follow-ups. Call it once the candidate has presented a design, and again after you have recorded and drawn each answer.",
  input: z.strictObject({
    predictedBox: z
      .string()
      .max(100)
      .optional()
      .describe("The box that the candidate named, if kata asked for one"),
    deepDive: z
      .string()
      .max(100)
      .optional()
      .describe(
        "The letter of the deep dive that the candidate chose, or the name of their box, if kata offered that choice",
      ),
    leaveOpen: z
      .boolean()
      .optional()
      .describe(
        "Gives up on the current question, which stays unsolved. A weak point must first be put to the candidate",
      ),
  }),
  isReadOnly: false,
  tellsClock: true,
  async run(call, input) {
    const round = await Round.underWay(call);
    const { session, sheet } = round;
    const { open } = session;
    const choices = open?.isPredicting === true ? open.probe.choices : undefined;
    const hearing = { ...input, predictedBox: matchName(input.predictedBox ?? "", choices ?? []) };
    if (hearing.predictedBox && choices?.includes(hearing.predictedBox) === false)
      throw refusal(
        `"${hearing.predictedBox}" was not offered`,
        `Use one of ${choices.join(", ")}, or leave predictedBox out.`,
      );
    const events = await round.log(advance(session, sheet, hearing));
    if (hearing.deepDive && open?.probe.topic === "choice" && session.open?.probe === open.probe)
      throw refusal(
        `"${hearing.deepDive}" starts no deep dive`,
        "Record the candidate's answer first. Then pass a letter that was offered, or the name of one box on the board.",
      );
    return paragraphs(
      ...events.map((event) => newsOf(session, event, open?.probe)),
      questionText(round),
      clockLine(session),
    );
  },
});

function newsOf(
  session: Session,
  event: SessionEvent,
  asked: OpenProbe["probe"] | undefined,
): string | undefined {
  if (event.kind === "twist") return `Announce that a requirement changes: ${changeText(session)}`;
  if (event.kind === "deep-dive")
    return event.isChosen
      ? `The candidate chose the deep dive: ${event.title}. Stay on it for the next questions.`
      : `Say that you want to go deep on this, and stay on it for the next questions: ${event.title}.`;
  if (event.kind !== "closed" || event.outcome === "answered" || asked?.topic === "choice")
    return undefined;
  if (event.outcome === "left")
    return "The last question stays unsolved. Say so, without giving its answer.";
  return asked?.topic === "weakness"
    ? "The change fixes the last weak point. You may ask what it costs."
    : "The last answer is on the board, which does not mean that it is right.";
}
