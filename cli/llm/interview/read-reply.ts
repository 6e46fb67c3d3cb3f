import { withoutControls } from "../../../graders/model/index.ts";

/** The interviewer's rules ask for this mark. */
const QUESTION_MARK = /`?\[question (\d+)\]`?:?/gi;
/** Some local models write out their reasoning, which would give the answers away. */
const REASONING = /^[^]*<\/think>|<think>[^]*$/g;

interface Reply {
  /** What the candidate is to read. */
  readonly text: string;
  /** The number of kata's question that it is about, or 0 for none. Undefined for the open question. */
  readonly question: number | undefined;
}

/** @param lastQuestion the number of the last question that kata has handed out */
export function readReply(written: string, lastQuestion: number): Reply {
  const spoken = withoutControls(written)
    .replace(REASONING, "")
    .replace(/\p{Bidi_Control}/gu, "");
  const [mark] = spoken.matchAll(QUESTION_MARK);
  const stated = mark && Number(mark[1]);
  return {
    text: spoken.replace(QUESTION_MARK, "").trim(),
    question: stated !== undefined && stated > lastQuestion ? 0 : stated,
  };
}
