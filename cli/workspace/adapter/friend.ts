import { z } from "zod";
import { FriendResult, RoundTerms } from "../../../graders/rounds/index.ts";
import type { FriendApi } from "../api/friend.ts";
import { checked } from "./checked.ts";
import type { LocalContext } from "./local-context.ts";

const ById = z.object({ id: z.string().regex(/^[\w-]{1,150}$/) });

export function localFriend(ctx: LocalContext): FriendApi {
  const results = () => import("./rounds/stored-results.ts");
  const guide: FriendApi["guide"] = checked(RoundTerms, async (terms) =>
    (await import("../rounds/design/friend/open-guide.ts")).openGuide(ctx, terms),
  );
  return {
    guide,
    guideFile: async (terms) =>
      (await import("../rounds/design/friend/guide-page.ts")).guidePage(await guide(terms)),
    findRound: checked(RoundTerms, async (terms) => (await results()).findRound(ctx, terms)),
    result: checked(ById, async ({ id }) => (await results()).resultOf(ctx, id)),
    saveResult: checked(ById.extend({ result: FriendResult }), async ({ id, result }) =>
      (await results()).saveResult(ctx, id, result),
    ),
  };
}
