import { type Message, type Messages, CHANGE_ANSWER } from "../../text/message.ts";
import { theRequest } from "../../text/phrases.ts";

/** Why a second attempt is not recognized. The first three are values of the attribute `key`. */
export type RepeatCause = "none" | "fresh" | "lookup" | "adds" | "no-column" | "no-param";

const CAUSES: Readonly<Record<RepeatCause, string>> = {
  none: "Nothing recognizes the retry as a duplicate.",
  fresh: "The server gives the retry a new ID, so it looks like a new request.",
  lookup:
    "The retry checks for an earlier attempt, but that check can run before the first attempt has stored anything.",
  adds: "The retry adds to what the first attempt wrote, instead of replacing it.",
  "no-column":
    "Your data model has no unique column for the idempotency key, so the store accepts the same key twice. If you have added one since, remove `column=none` from the step.",
  "no-param": "Your API takes no idempotency key from the client.",
};

const SAME_KEY = {
  hint: "Every attempt must carry the same idempotency key, and the receiver must accept that key only once.",
  lesson: "retries",
  action: CHANGE_ANSWER,
} as const;

export const RETRIES = {
  "written-twice": (p: { request: string; data: string; cause: RepeatCause }): Message => ({
    what: `If ${theRequest(p.request)} is retried, it writes \`${p.data}\` twice.`,
    why: CAUSES[p.cause],
    ...SAME_KEY,
  }),
  "called-twice": (p: {
    /** Absent for a job. */
    request?: string | undefined;
    box: string;
    /** A clause from the task's definition. */
    consequence: string;
    cause: RepeatCause;
  }): Message => ({
    what: `If ${theRequest(p.request)} is retried, it calls ${p.box} twice, and ${p.consequence}.`,
    why: CAUSES[p.cause],
    ...SAME_KEY,
  }),
} satisfies Messages;
