import { z } from "zod";
import { findSystems, openSystem } from "../../../graders/designs/index.ts";
import {
  isWalkThroughAction,
  logWalkThroughAction,
  type WalkThroughAction,
} from "../../../graders/study/index.ts";
import { pageData } from "../designs/page-data.ts";
import type { DesignsApi, DesignSummary } from "../api/designs.ts";
import { checked } from "./checked.ts";
import { describeSystem } from "./designs/describe-system.ts";
import { readWalkThroughRecords, walkThroughSummary } from "./designs/walk-through-records.ts";
import type { LocalContext } from "./local-context.ts";

const OfSystem = z.object({ system: z.string().max(100) });
const Wanted = OfSystem.extend({ audience: z.enum(["candidate", "answers"]) });
const Done = OfSystem.extend({ action: z.custom<WalkThroughAction>(isWalkThroughAction) });

export function localDesigns(ctx: LocalContext): DesignsApi {
  return {
    list: () => listDesigns(ctx.cwd),
    open: checked(Wanted, async ({ system: slug, audience }) => {
      const { defaultSheet } = await import("../designs/default-sheet.ts");
      const system = await openSystem(ctx.cwd, slug);
      return pageData(system, audience, await defaultSheet(ctx, system, audience));
    }),
    walkThrough: checked(OfSystem, async ({ system }) => {
      const { openWalkThrough } = await import("../../../graders/compat/index.ts");
      return openWalkThrough(ctx.cwd, await openSystem(ctx.cwd, system)) ?? null;
    }),
    walkThroughRecord: checked(OfSystem, ({ system }) => readWalkThroughRecords(ctx.cwd)(system)),
    recordAction: checked(Done, ({ system, action }) => {
      logWalkThroughAction(ctx, ctx.cwd, system, action);
      return readWalkThroughRecords(ctx.cwd)(system);
    }),
  };
}

async function listDesigns(workspace: string): Promise<DesignSummary[]> {
  const { worksheetsIn } = await import("../../../graders/study/worksheets/design-work.ts");
  const sheets = await worksheetsIn(workspace);
  const recordOf = readWalkThroughRecords(workspace);
  const summaries = [...findSystems(workspace).keys()].map(async (slug): Promise<DesignSummary> => {
    const sheet = sheets.find(({ name }) => name === `${slug}.md`);
    const state = sheet && (sheet.holdsUp ? "holds" : "begun");
    return {
      slug,
      ...(await describeSystem(workspace, slug)),
      state: state ?? "new",
      walkThrough: walkThroughSummary(workspace, slug, recordOf(slug)),
    };
  });
  return await Promise.all(summaries);
}
