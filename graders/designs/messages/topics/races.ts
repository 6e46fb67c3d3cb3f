import { type Message, type Messages, CHANGE_ANSWER } from "../../text/message.ts";

/** The guards that let both of two requests win. */
export type WeakGuard = "none" | "check" | "transaction";

export interface Race {
  /** Absent if a job takes part. */
  readonly request?: string | undefined;
  readonly data: string;
}

const WHY_BOTH_WIN: Readonly<Record<WeakGuard, string>> = {
  none: "Nothing stops the second write, so it overwrites the first.",
  check:
    "Each checks the row before it writes, but both can pass that check before either has written.",
  transaction:
    "At the default isolation level, both transactions read the old value, and both write.",
};

function rivals({ request, data }: Race): string {
  return request === undefined
    ? `A background job and a request can try to change the same row of \`${data}\` at the same moment, and both can succeed.`
    : `Two \`${request}\` requests can try to change the same row of \`${data}\` at the same moment, and both can succeed.`;
}

export const RACES = {
  "lost-update": (p: Race & { guard: WeakGuard }): Message => ({
    what: rivals(p),
    why: WHY_BOTH_WIN[p.guard],
    hint: "Have the store do the check and the write as one operation, so that no other request can get in between.",
    lesson: "races",
    action: CHANGE_ANSWER,
  }),
  "several-owners": (p: Race & { box: string }): Message => ({
    what: rivals(p),
    why: `You rely on one machine making all writes to a row, but the two can reach different machines of ${p.box}.`,
    hint: "One machine can put the writes in order only if it gets all of them. Send all requests for the same row to the same machine.",
    lesson: "races",
    action: CHANGE_ANSWER,
  }),
  "id-too-long": (p: { data: string; bits: number; keyBits: number }): Message => ({
    what: `This ID has ${p.bits} bits, but the short key of \`${p.data}\` holds only ${p.keyBits}.`,
    why: "The ID of this step is the key that users see. If you cut a long ID to fit, it can collide.",
    hint: "Take the key from a shared counter, or make a short one and let the store refuse a key that is already in use.",
  }),
  "id-collision": (p: { data: string }): Message => ({
    what: `Two new rows of \`${p.data}\` can get the same ID.`,
    why: "The second row then overwrites the first.",
    hint: "Use IDs that cannot collide, or let the store refuse an ID that is already in use.",
    lesson: "uniqueIds",
    action: CHANGE_ANSWER,
  }),
} satisfies Messages;
