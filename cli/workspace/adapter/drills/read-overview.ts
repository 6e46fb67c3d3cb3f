import { systemsInUse } from "../../../../graders/designs/index.ts";
import {
  byRecency,
  dateOf,
  DRILL_KINDS,
  readDrillAnswers,
  readDrillScope,
  type ScheduledDrill,
  SKILLS,
  type DrillKind,
} from "../../../../graders/study/index.ts";
import type { DrillCounts, DrillOverview } from "../../api/drills.ts";
import { selectedDrills } from "../../drills/drill-session.ts";
import { describeSystem } from "../designs/describe-system.ts";
import type { LocalContext } from "../local-context.ts";

export async function readOverview(ctx: LocalContext): Promise<DrillOverview> {
  const scope = await readDrillScope(ctx);
  const drills = await selectedDrills(ctx, {}, scope, readDrillAnswers(ctx, ctx.cwd));
  const today = dateOf(ctx.now());
  const count = (isCounted: (drill: ScheduledDrill) => boolean): DrillCounts => {
    const counted = drills.filter(isCounted);
    const dates = counted.flatMap(({ due }) => due ?? []);
    const due = dates.filter((date) => date <= today).length;
    return { total: counted.length, seen: dates.length, due };
  };
  const bySystem = (
    kind: DrillKind,
    systems: readonly string[],
  ): Promise<DrillOverview["systems"]> =>
    Promise.all(
      systems
        .map((system) => ({ system, ...count((it) => it.kind === kind && it.system === system) }))
        .filter(({ total }) => total > 0)
        .map(async (it) => ({ ...it, title: (await describeSystem(ctx.cwd, it.system)).title })),
    );
  const added = [...systemsInUse(ctx.cwd).values()].filter(({ origin }) => origin !== "built-in");
  return {
    kinds: DRILL_KINDS.map((kind) => ({ kind, ...count((it) => it.kind === kind) })),
    systems: await bySystem("follow-up", byRecency(ctx, scope.met)),
    courseFlaws: await bySystem(
      "flaw",
      added.map(({ slug }) => slug),
    ),
    skills: Object.entries(SKILLS)
      .map(([skill, { name }]) => ({ skill, name, ...count((it) => it.skill === skill) }))
      .filter(({ total }) => total > 0),
  };
}
