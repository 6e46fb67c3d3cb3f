import { z } from "zod";
import { findSystems, openSystem } from "../../../graders/designs/index.ts";
import { pageData } from "../designs/page-data.ts";
import type { DesignsApi, DesignSummary } from "../api/designs.ts";
import { checked } from "./checked.ts";
import { describeSystem } from "./designs/describe-system.ts";
import type { LocalContext } from "./local-context.ts";

const Wanted = z.object({
  system: z.string().max(100),
  audience: z.enum(["candidate", "answers"]),
});

export function localDesigns(ctx: LocalContext): DesignsApi {
  return {
    list: () => listDesigns(ctx.cwd),
    open: checked(Wanted, async ({ system: slug, audience }) => {
      const { defaultSheet } = await import("../designs/default-sheet.ts");
      const system = await openSystem(ctx.cwd, slug);
      return pageData(system, audience, await defaultSheet(ctx, system, audience));
    }),
  };
}

async function listDesigns(workspace: string): Promise<DesignSummary[]> {
  const { worksheetsIn } = await import("../../../graders/study/worksheets/design-work.ts");
  const sheets = await worksheetsIn(workspace);
  const summaries = [...findSystems(workspace).keys()].map(async (slug): Promise<DesignSummary> => {
    const sheet = sheets.find(({ name }) => name === `${slug}.md`);
    const state = sheet && (sheet.holdsUp ? "holds" : "begun");
    return { slug, ...(await describeSystem(workspace, slug)), state: state ?? "new" };
  });
  return await Promise.all(summaries);
}
