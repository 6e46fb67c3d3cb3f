import { z } from "zod";
import { findSystems } from "../../../../graders/designs/index.ts";
import { LEVELS } from "../../../../graders/rounds/index.ts";
import { DRILL_KINDS, isSkill, type Skill, SKILLS } from "../../../../graders/study/index.ts";
import type { SessionRequest, TitledSession } from "../../api/drills.ts";
import { readDrillSession } from "../../drills/drill-session.ts";
import { describeSystem } from "../designs/describe-system.ts";
import type { LocalContext } from "../local-context.ts";

export async function readSession(
  ctx: LocalContext,
  request: SessionRequest,
): Promise<TitledSession | null> {
  const { data: selection } = z
    .object({
      kind: z.enum(DRILL_KINDS),
      id: z.string(),
      skill: z.custom<Skill>(isSkill),
      system: z.enum([...findSystems(ctx.cwd).keys()]),
      level: z.enum(LEVELS),
      reveal: z.boolean(),
    })
    .partial()
    .safeParse(request);
  if (selection === undefined) return null;
  const session = await readDrillSession(ctx, selection);
  const isKnown = session.next.length > 0 || (session.spoiler ?? session.removed) !== undefined;
  if (selection.id !== undefined && !isKnown) return null;
  const system = selection.system ?? session.spoiler?.system;
  const subject =
    system === undefined
      ? selection.skill && SKILLS[selection.skill].name
      : (await describeSystem(ctx.cwd, system)).title;
  return { ...session, subject };
}
