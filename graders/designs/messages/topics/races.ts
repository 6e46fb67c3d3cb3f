import { type Message, type Messages, CHANGE_ANSWER } from "../message.ts";

/** The guards that let both of two requests win. */
export type WeakGuard = "none" | "check" | "transaction";

export interface Race {
  /** Absent if a job takes part. */
  readonly request?: string | undefined;
  readonly data: string;
}

const WHY_BOTH_WIN: Readonly<Record<WeakGuard, string>> = {
  none: "Nothing stops the second, so one overwrites the other.",
  check: "Both pass the check before either has written.",
  transaction:
    "At the default isolation level, both transactions read the old value, and both write.",
};

function rivals({ request, data }: Race): string {
  return request === undefined
    ? `A job and a request want the same ${data}.`
    : `Two of \`${request}\` want the same ${data}.`;
}

export const RACES = {
  "lost-update": (p: Race & { guard: WeakGuard }): Message => ({
    what: rivals(p),
    why: WHY_BOTH_WIN[p.guard],
    hint: "Let the store decide in one step, so that nothing comes between the check and the write.",
    lesson: "races",
    action: CHANGE_ANSWER,
  }),
  "several-owners": (p: Race & { box: string }): Message => ({
    what: rivals(p),
    why: `They reach different machines of ${p.box}.`,
    hint: "One machine can put the writes in order only if it gets all of them. Route by the row's key.",
    lesson: "races",
    action: CHANGE_ANSWER,
  }),
  "id-collision": (p: { data: string }): Message => ({
    what: `Two new ${p.data} can get the same ID.`,
    why: "The second then replaces the first.",
    hint: "Use IDs that cannot collide, or let the store refuse an ID that is taken.",
    lesson: "uniqueIds",
    action: CHANGE_ANSWER,
  }),
} satisfies Messages;
