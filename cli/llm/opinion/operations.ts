import { z } from "zod";
import { checked } from "../../workspace/adapter/checked.ts";
import { Reviewed } from "../../workspace/adapter/designs/reviewed.ts";
import {
  MAX_ANSWER_LENGTH,
  MAX_EXCHANGES,
  type OpinionApi,
} from "../../workspace/api/model/opinion.ts";
import type { ModelHost } from "../client/model-host.ts";

const Text = z.string().trim().min(1).max(MAX_ANSWER_LENGTH);
const Answered = Reviewed.extend({
  exchanges: z
    .array(z.object({ question: Text, answer: Text }))
    .min(1)
    .max(MAX_EXCHANGES)
    .readonly(),
});

/** Each operation loads the grader on first use, so that `kata open` starts without it. */
export function opinionOperations(host: ModelHost): OpinionApi {
  return {
    secondOpinion: checked(Reviewed, async (subject, options) =>
      (await import("./second-opinion.ts")).secondOpinion(host, subject, options),
    ),
    respondToAnswer: checked(Answered, async (answered, options) =>
      (await import("./respond-to-answer.ts")).respondToAnswer(host, answered, options),
    ),
  };
}
