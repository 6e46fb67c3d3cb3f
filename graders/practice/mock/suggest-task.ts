import { readLevels } from "../../content/catalog/levels/read-levels.ts";
import { kataPaths } from "../../content/catalog/paths.ts";
import { readIndex } from "../../content/catalog/read-index.ts";
import type { Context } from "../../content/model/context.ts";
import { findSystems } from "../../worksheet/definition/find-systems.ts";
import { openSystem } from "../../worksheet/definition/open-system.ts";
import { hasWorksheet } from "../plan/plan-work.ts";
import { mocksOf, readRecords } from "../record/records.ts";
import type { Format } from "../record/rounds.ts";
import { planDrills } from "../schedule/plan-drills.ts";
import { findWorkspace } from "../workspace/workspace.ts";
import { chooseKata, chooseSystem, difficultyFor, type Task } from "./choose-task.ts";

const DIFFICULTY = { beginner: 2, intermediate: 3, advanced: 4 } as const;

/**
 * Picks a kata or system for a round, based on this workspace's records.
 * @throws KataError `no-task`
 */
export async function suggestTask(ctx: Context, format: Format, minutes: number): Promise<string> {
  const records = readRecords(ctx);
  const index = (await readIndex({ root: ctx.root })).filter(({ status }) => status !== "draft");
  const katas = index.map((entry): Task => ({
    ...entry,
    hasLevels: readLevels(kataPaths(ctx.root, entry.chapter, entry.slug)).length > 0,
  }));
  const drills = await planDrills(records, index, ctx.now());
  const candidate = {
    records,
    due: new Set(drills.filter(({ inDays }) => inDays <= 0).map(({ slug }) => slug)),
  };
  if (format !== "design") return chooseKata(format, minutes, katas, candidate);
  const workspace = findWorkspace(ctx.cwd);
  const designed = mocksOf(records).filter((mock) => mock.format === "design");
  const systems = await Promise.all(
    [...findSystems(workspace).keys()].map(async (slug) => ({
      slug,
      difficulty: DIFFICULTY[(await openSystem(workspace, slug)).level],
      rounds:
        designed.filter(({ kata }) => kata === slug).length + Number(hasWorksheet(workspace, slug)),
    })),
  );
  return chooseSystem(systems, difficultyFor(katas, candidate));
}
