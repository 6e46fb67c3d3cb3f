import { z } from "zod";
import { KataError } from "../../../graders/model/index.ts";
import { rateCard, RATINGS, undoRating } from "../../../graders/study/index.ts";
import type { CardsApi } from "../api/cards.ts";
import { checked } from "./checked.ts";
import type { LocalContext } from "./local-context.ts";

const Request = z.object({ deck: z.string(), aheadOf: z.string() }).partial();
const Turn = z.object({ card: z.string(), turn: z.int().min(0) });

export function localCards(ctx: LocalContext): CardsApi {
  return {
    chapters: async () => (await import("./cards/read-decks.ts")).readChapters(ctx),
    queue: checked(Request, async (request) =>
      (await import("./cards/read-decks.ts")).readQueue(ctx, request),
    ),
    rate: checked(Turn.extend({ rating: z.enum(RATINGS), seconds: z.number() }), async (answer) => {
      const { readCardCollection } =
        await import("../../../graders/study/cards/card-collection.ts");
      const { open } = await readCardCollection(ctx);
      if (!open.some(({ id }) => id === answer.card))
        throw new KataError("bad-request", { why: "card: it is unknown or still locked" });
      return rateCard(ctx.cwd, { ...answer, at: ctx.now() });
    }),
    undo: checked(Turn, (turn) => undoRating(ctx.cwd, turn)),
  };
}
