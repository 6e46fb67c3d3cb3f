import { type Message, type Messages, CHANGE_ANSWER } from "../message.ts";

/** Why a second attempt is not recognized. The first three are values of the attribute `key`. */
export type RepeatCause = "none" | "fresh" | "lookup" | "adds" | "no-column" | "no-param";

const CAUSES: Readonly<Record<RepeatCause, string>> = {
  none: "Nothing recognizes the second attempt.",
  fresh: "The second attempt has another ID, and looks new.",
  lookup: "The second attempt can look before the first has recorded anything.",
  adds: "The second attempt adds to the first.",
  "no-column": "No unique column of your data model refuses the client's key the second time.",
  "no-param": "Your API takes no key from the client.",
};

const SAME_KEY = {
  hint: "Every attempt must carry the same key, and the receiver must accept that key only once.",
  lesson: "retries",
  action: CHANGE_ANSWER,
} as const;

export const RETRIES = {
  "written-twice": (p: { request: string; data: string; cause: RepeatCause }): Message => ({
    what: `\`${p.request}\` writes ${p.data} twice.`,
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
    what: `${p.request === undefined ? "A job" : `\`${p.request}\``} calls ${p.box} twice, and ${p.consequence}.`,
    why: CAUSES[p.cause],
    ...SAME_KEY,
  }),
} satisfies Messages;
