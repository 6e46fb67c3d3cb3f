import { z } from "zod";
import { KataError } from "../../../graders/model/index.ts";
import { roleRules } from "../../mcp/role-rules.ts";
import { bulletList } from "../../mcp/tool.ts";
import type { Answered, AnswerOpinion } from "../../workspace/api/model/opinion.ts";
import type { ModelProgress } from "../../workspace/api/model/progress.ts";
import type { CallOptions } from "../../workspace/api/operation.ts";
import { askFor } from "../client/ask-for.ts";
import type { ModelHost } from "../client/model-host.ts";
import { designPrompt } from "./design-prompt.ts";
import { openDesign } from "./open-design.ts";
import { plainText } from "../client/plain-text.ts";

const RESPOND = {
  name: "respond",
  description: "Responds to the candidate's last answer.",
  input: z.strictObject({
    holds: z.string().optional().describe("What holds in the answer, in at most 30 words."),
    lacks: z.string().optional().describe("What is wrong or missing, in at most 40 words."),
    followUp: z.string().optional().describe("One follow-up question, in at most 25 words."),
  }),
};

/** @throws KataError of llm-errors.ts */
export async function respondToAnswer(
  { workspace, ask }: ModelHost,
  { exchanges, ...subject }: Answered,
  options: CallOptions<ModelProgress>,
): Promise<AnswerOpinion> {
  const design = await openDesign(workspace, subject);
  const turns = exchanges
    .flatMap(({ question, answer }) => [`Interviewer: ${question}`, `Candidate: ${answer}`])
    .map((turn) => turn.replace(/\s+/g, " "));
  const opinion = await askFor(
    ask,
    {
      instructions: roleRules("defense"),
      prompt: designPrompt(design, bulletList("## The question, and the answer so far", turns)),
      tool: RESPOND,
      read: readOpinion,
    },
    options,
  );
  if (opinion !== undefined) return opinion;
  throw new KataError("model-reply-unusable", { why: "said nothing about your answer" });
}

function readOpinion(input: z.infer<typeof RESPOND.input>): {
  answer: AnswerOpinion | undefined;
  objection?: string;
} {
  const part = (words = ""): string | null => plainText(words) || null;
  const [holds, lacks] = [part(input.holds), part(input.lacks)];
  if (holds === null && lacks === null)
    return { answer: undefined, objection: "Call respond again, with `holds` or `lacks`." };
  return { answer: { holds, lacks, followUp: part(input.followUp) } };
}
