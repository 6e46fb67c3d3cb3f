import { z } from "zod";
import { MAX_COUNT } from "../../../graders/model/index.ts";
import type { GroupApi } from "../api/group.ts";
import { checked } from "./checked.ts";
import type { LocalContext } from "./local-context.ts";

const slug = z.string().max(100);
const ShareRequest = z.object({
  name: z.string().max(200),
  withSource: z.boolean(),
  withheld: z.array(slug).max(1_000).readonly(),
});
const Files = z
  .array(z.object({ name: z.string().max(255), base64: z.string() }))
  .max(2 * MAX_COUNT.shares)
  .readonly();

export function localGroup(ctx: LocalContext): GroupApi {
  const reading = () => import("./group/read-group.ts");
  const writing = () => import("./group/change-group.ts");
  return {
    overview: checked(z.void(), async () => (await reading()).readOverview(ctx)),
    designs: checked(z.object({ system: slug }), async ({ system }) =>
      (await reading()).readBoards(ctx, system),
    ),
    code: checked(z.object({ kata: slug }), async ({ kata }) =>
      (await reading()).readCode(ctx, kata),
    ),
    regrade: checked(z.void(), async (_, options) => (await reading()).regrade(ctx, options)),
    shareAsFile: checked(ShareRequest, async (it) => (await writing()).saveAsFile(ctx, it)),
    shareToFolder: checked(ShareRequest, async (it) => (await writing()).saveToFolder(ctx, it)),
    chooseFolder: checked(z.object({ path: z.string().max(1_000) }), async ({ path }) =>
      (await writing()).chooseFolder(ctx, path),
    ),
    add: checked(Files, async (files) => (await writing()).addFiles(ctx, files)),
    remove: checked(z.object({ member: z.string().max(100) }), async ({ member }) =>
      (await import("../group/add-shares.ts")).removeAddedShare(ctx, member),
    ),
  };
}
