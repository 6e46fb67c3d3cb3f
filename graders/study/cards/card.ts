import { z } from "zod";
import { SLUG_PATTERN } from "../../model/slug.ts";

const Text = z.string().trim().min(1).max(1000);

/** One entry of a `cards.yaml`. */
export const CardEntry = z.strictObject({
  /** Reviews are stored under this ID, so it must never change. */
  id: z.string().regex(SLUG_PATTERN, "must be kebab-case"),
  question: Text,
  /** Three sentences. */
  answer: Text,
  tradeOff: Text,
  /** Where the answer was checked, and where to read more. */
  source: z.strictObject({ title: Text, url: z.url({ protocol: /^https?$/ }) }),
});

/** A question card, with the chapter and kata that it belongs to. */
export interface Card extends z.infer<typeof CardEntry> {
  /** `lru-cache/scan-resistance`: its kata or chapter, then the ID from its file. */
  readonly id: string;
  readonly chapter: string;
  /** The kata whose solution it gives away, if any. */
  readonly kata: string | undefined;
}
