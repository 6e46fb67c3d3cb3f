import { z } from "zod";
import { answerQuestion } from "../../../graders/rounds/index.ts";

import { Round } from "../round.ts";
import { defineTool, paragraphs } from "../tool.ts";

export const LOOK_UP = defineTool({
  name: "look_up",
  title: "Look up a requirement",
  description:
    "Answers the candidate's questions about the round's requirements and scale. Where a topic from start_round fits, ask in exactly its words. Other questions are matched by keywords.",
  input: z.strictObject({ questions: z.array(z.string().trim().min(1).max(300)).min(1).max(15) }),
  isReadOnly: false,
  async run(call, { questions }) {
    const round = await Round.underWay(call);
    const { system, overrides, change } = round.session;
    const answered = questions.map((text) => ({
      kind: "question" as const,
      text,
      answer: answerQuestion(text, { system, overrides, twist: change?.say }),
    }));
    await round.log(answered);

    return paragraphs(
      ...answered.map(({ text, answer }) => `${text}\n${answer}`),
      "Pass on only what was asked, and only if the answer fits the question.",
    );
  },
});
