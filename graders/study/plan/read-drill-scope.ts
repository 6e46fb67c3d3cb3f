import { readIndex } from "../../katas/catalog/read-index.ts";
import { preferredLanguage } from "../../records/preferred-language.ts";
import type { Context } from "../../model/context.ts";
import { SILENT } from "../../model/silent.ts";
import { skimRecords } from "../../records/history/records.ts";
import { findWorkspace } from "../../records/workspace.ts";
import { dateOf } from "../calendar-date.ts";
import type { DrillScope } from "../drills/drill-scope.ts";
import { readWalkThroughLog } from "../walk-throughs/walk-through-log.ts";
import { MAX_DRILL_MINUTES } from "./design-plan/daily-drills.ts";
import { readMetSystems } from "./met-systems.ts";
import { readOwnDays } from "./own-days.ts";
import { ownLevel } from "./own-level.ts";
import { readSchedule } from "./read-schedule.ts";

/** A system that the user has skipped is not held back. */
export async function readDrillScope(loud: Context): Promise<DrillScope> {
  // Whoever shows the drills or the plan warns of a damaged file.
  const ctx = { ...loud, ...SILENT };
  const workspace = findWorkspace(ctx.cwd);
  const records = skimRecords(ctx);
  const met = await readMetSystems(workspace, records, readWalkThroughLog(ctx, workspace));
  const { saved } = readOwnDays(workspace);
  const schedule =
    saved &&
    (await readSchedule(ctx, saved, {
      index: await readIndex(ctx),
      records,
      language: preferredLanguage(workspace),
    }));
  const steps = schedule?.standing.steps ?? [];
  const coming = steps.filter(
    ({ kind, extra }) => (kind === "worksheet" || kind === "round") && !extra,
  );
  const drills = steps.find(({ kind, slug }) => kind === "drills" && slug === dateOf(ctx.now()));
  return {
    met,
    heldBack: new Set(coming.map(({ slug }) => slug).filter((slug) => !met.has(slug))),
    level: ownLevel(workspace, records),
    minutes: drills?.minutes ?? MAX_DRILL_MINUTES,
  };
}
