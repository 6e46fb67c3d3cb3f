import { join } from "node:path";
import {
  EXIT,
  type ExitCode,
  findKata,
  nameOf,
  readIndex,
} from "../../../../../graders/katas/index.ts";
import { appendEvent } from "../../../../../graders/records/history/history-file.ts";
import { readRecords } from "../../../../../graders/records/history/records.ts";
import { planDrills, type Drill } from "../../../../../graders/study/cards/plan-drills.ts";
import { isUntouched } from "../../../../../graders/records/attempts/attempt.ts";
import { ATTEMPTS, findWorkspace } from "../../../../../graders/records/workspace.ts";
import type { CliContext } from "../../../../context.ts";
import { startKata } from "../../../../workspace/katas/start-kata.ts";
import { startText } from "../../../../ui/start-text.ts";
import type { ArgsOf } from "../../args-of.ts";
import type { DRILL } from "../usage.ts";
import { drillText } from "./drill-text.ts";

/**
 * Lists the katas that are due, and restarts the first one (or the given one) from a blank stub.
 */
export async function run(
  ctx: CliContext,
  { slug, list, json }: ArgsOf<typeof DRILL>,
): Promise<ExitCode> {
  const drills = await drillsOf(ctx);
  if (json === true) {
    ctx.stdout.write(`${JSON.stringify({ schemaVersion: 1, drills }, null, 2)}\n`);
    return EXIT.ok;
  }
  if (list === true) {
    ctx.stdout.write(drillText(drills, ctx));
    return EXIT.ok;
  }
  const [first] = drills.filter(({ inDays }) => inDays <= 0);
  const chosen = slug === undefined ? first?.slug : (await findKata(ctx, slug)).slug;
  if (slug === undefined) ctx.stdout.write(drillText(drills, ctx));
  if (chosen === undefined) return EXIT.ok;
  ctx.stdout.write("\n");
  if (drills.some((drill) => drill.slug === chosen && drill.isOpen)) {
    ctx.stdout.write(`You have already restarted ${chosen}. Continue: kata watch ${chosen}\n`);
    return EXIT.ok;
  }
  return await begin(ctx, chosen);
}

/** All drills in the workspace, sorted by due date. */
async function drillsOf(ctx: CliContext): Promise<Drill[]> {
  const index = (await readIndex(ctx)).filter(({ status }) => status !== "draft");
  return planDrills(readRecords(ctx), index, ctx.now());
}

async function begin(ctx: CliContext, slug: string): Promise<ExitCode> {
  const workspace = findWorkspace(ctx.cwd);
  const kata = await findKata(ctx, slug);
  if (isUntouched(kata, join(workspace, ATTEMPTS, slug, `${nameOf(slug)}.ts`))) {
    // `kata start` records nothing for an untouched stub, but the new attempt still starts now.
    appendEvent(ctx, workspace, { event: "started", kata: slug, at: ctx.now().toISOString() });
  }
  ctx.stdout.write(startText(await startKata(ctx, slug, { again: true }), ctx));
  return EXIT.ok;
}
