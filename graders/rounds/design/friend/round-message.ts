import { z } from "zod";
import { MAX_BYTES } from "../../../model/input-limits.ts";
import { FriendResult } from "./friend-result.ts";
import { RoundTerms } from "./round-terms.ts";

/** What a candidate and a friend send each other, in a link or as text. */
export const RoundMessage = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("invitation"), round: RoundTerms }),
  z.object({
    kind: z.literal("design"),
    round: RoundTerms,
    sheet: z.string().max(MAX_BYTES.worksheet),
    isTwisted: z.boolean(),
  }),
  FriendResult.extend({ kind: z.literal("result") }),
]);
export type RoundMessage = z.infer<typeof RoundMessage>;
