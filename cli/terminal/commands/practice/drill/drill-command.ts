import { findKata, readIndex } from "../../../../../graders/katas/index.ts";
import { EXIT, type ExitCode } from "../../../../../graders/model/index.ts";
import { readRecords } from "../../../../../graders/records/index.ts";
import { type Drill, planDrills } from "../../../../../graders/study/index.ts";
import type { CliContext } from "../../../../context.ts";
import { startKata } from "../../../../workspace/katas/start-kata.ts";
import { startText } from "../../../../ui/start-text.ts";
import { terminalFace } from "../../../dialogues/terminal-face.ts";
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
  ctx.stdout.write(
    startText(await startKata(ctx, terminalFace(ctx), chosen, { again: true }), ctx),
  );
  return EXIT.ok;
}

/** All drills in the workspace, sorted by due date. */
async function drillsOf(ctx: CliContext): Promise<Drill[]> {
  const index = (await readIndex(ctx)).filter(({ status }) => status !== "draft");
  return planDrills(readRecords(ctx), index, ctx.now());
}
