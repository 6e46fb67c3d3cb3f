import { z } from "zod";
import {
  clarifyingQuestions,
  estimateQuestions,
  lookUp,
  NO_ANSWER,
  type UntimedEvent,
  usualQuestions,
} from "../../../graders/rounds/index.ts";
import { referenceText } from "../reference-topics.ts";
import { Round } from "../round.ts";
import { defineTool, paragraphs } from "../tool.ts";

const UNSURE =
  "No certain match. If one of these topics is what was asked, look it up in exactly its words. Otherwise, have the candidate state an assumption.";
const THEIRS_TO_STATE =
  "Do not read this list out. Ask what they would propose, and then add only what is missing.";
const ABOUT_A_MACHINE =
  /\b(?:one|single|per|each) (?:\w+ )?(?:machine|server|node|shard|instance)\b/i;

export const LOOK_UP = defineTool({
  name: "look_up",
  title: "Look up a requirement",
  description:
    "Answers the candidate's questions about requirements and scale. Where a topic from start_round fits, ask in exactly its words.",
  input: z.strictObject({ questions: z.array(z.string().trim().min(1).max(300)).min(1).max(15) }),
  isReadOnly: false,
  async run(call, { questions }) {
    const round = await Round.underWay(call);
    const { system, setup } = round.session;
    const lists = usualQuestions(system).map(({ ask }) => ask);
    const known = [...clarifyingQuestions(round.session), ...estimateQuestions(system)];
    const replies: string[] = [];
    const events: UntimedEvent[] = [];
    for (const text of questions) {
      const { meant, candidates } = lookUp(known, text);
      const topic = meant === undefined && ABOUT_A_MACHINE.test(text) ? "machines" : text;
      const reference = referenceText(topic, round.sheet.text);
      if (reference !== undefined) {
        replies.push(`${text}\n${reference}`);
        continue;
      }
      if (candidates.length > 0) {
        const list = candidates.map(({ ask, label = ask }) => `- ${label}`);
        replies.push([text, UNSURE, ...list].join("\n"));
        continue;
      }
      const answer = meant?.answer ?? NO_ANSWER;
      const isTheirsToState = setup.level !== "mid" && lists.includes(meant?.ask ?? "");
      replies.push([text, ...(isTheirsToState ? [THEIRS_TO_STATE] : []), answer].join("\n"));
      events.push({
        kind: "question",
        text,
        answer,
        ...(meant?.figures && { figures: meant.figures }),
      });
    }
    await round.log(events);

    return paragraphs(
      ...replies,
      "Pass on only what was asked, and only if the answer fits the question.",
    );
  },
});
