import type { Dictation } from "../assisted/dictation.ts";

/** What a model makes of the user's words. */
export type Translation = Dictation;
