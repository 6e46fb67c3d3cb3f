import { z } from "zod";
import { Section } from "../../../graders/designs/index.ts";
import {
  refusal,
  SPEAKERS,
  unsourcedFigures,
  type UntimedEvent,
} from "../../../graders/rounds/index.ts";
import { clockLine } from "../round-status.ts";
import { Round } from "../round.ts";
import { defineTool } from "../tool.ts";

const NEXT = {
  candidate: "Recorded. If it adds to the design or changes it, draw that as said.",
  interviewer: "Recorded. Now say exactly this to the candidate, and wait.",
};

export const RECORD_TURN = defineTool({
  name: "record_turn",
  title: "Record a turn",
  description:
    "Records one message of the interview, word for word. Record the candidate's message before you act on it, and your own before you send it. Yours is refused if it has a figure that neither kata nor the candidate gave. Returns the clock.",
  input: z.strictObject({
    speaker: z.enum(SPEAKERS),
    text: z.string().trim().min(1).max(10_000),
    section: Section.shape.id
      .optional()
      .describe("Set this whenever the conversation moves to another topic"),
    pause: z
      .boolean()
      .optional()
      .describe("Only if the candidate asks for a break: stops the clock until their next turn"),
  }),
  isReadOnly: false,
  async run(call, { speaker, text, section, pause }) {
    const round = await Round.underWay(call);
    const { session, sheet } = round;
    const figures = speaker === "interviewer" ? unsourcedFigures(session, sheet.text, text) : [];
    if (figures.length > 0)
      throw refusal(
        `neither kata nor the candidate gave ${figures.join(" or ")}`,
        "Get the figure from look_up or compute and quote it exactly, or ask without it. Then record your message again.",
      );
    const last = session.events.at(-1);
    // A client repeats a call whose answer it has lost.
    const isRepeat = last?.kind === "turn" && last.speaker === speaker && last.text === text;
    const events: UntimedEvent[] = [];
    if (session.isPaused && speaker === "candidate") events.push({ kind: "continued" });
    if (pause === true) events.push({ kind: "paused" });
    if (section !== undefined && section !== session.section.id)
      events.push({ kind: "section", id: section });
    if (!isRepeat) events.push({ kind: "turn", speaker, text });
    await round.log(events);
    return `${NEXT[speaker]} ${clockLine(session)}`;
  },
});
