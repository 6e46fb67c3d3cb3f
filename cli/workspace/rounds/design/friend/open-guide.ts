import { openWalkThrough } from "../../../../../graders/worksheets/index.ts";
import {
  openSystem,
  readOverrides,
  type System,
  type WalkThrough,
} from "../../../../../graders/designs/index.ts";
import { warnIfDamaged } from "../../../../../graders/files/index.ts";
import { findWorkspace } from "../../../../../graders/records/index.ts";
import {
  interviewGuide,
  ownLines,
  type RoundTerms,
  type SessionRole,
  startSession,
} from "../../../../../graders/rounds/index.ts";
import type { CliContext } from "../../../../context.ts";
import type { GuideData, Story } from "../../../../ui/guide/guide-data.ts";
import { defaultSheet } from "../../../designs/default-sheet.ts";
import { pageData } from "../../../designs/page-data.ts";

interface Options {
  /**
   * The interview's role. With `friend`, the default, the guide assumes that the candidate uses the app and its
   * buttons.
   */
  readonly role?: SessionRole;
  readonly prefix?: System["conventions"]["prefix"];
}

/**
 * Computes the interviewer's guide to a round, which takes about a second.
 * @throws KataError `unknown-system`, `unknown-assumption`
 */
export async function openGuide(
  ctx: CliContext,
  { system: slug, level, minutes, seed, overrides: asked }: RoundTerms,
  { role = "friend", prefix }: Options = {},
): Promise<GuideData> {
  const workspace = findWorkspace(ctx.cwd);
  const definition = await openSystem(workspace, slug);
  const system = {
    ...definition,
    conventions: { ...definition.conventions, ...(prefix && { prefix }) },
  };
  const set = Object.entries(asked).map(([name, value]) => `${name}=${value}`);
  const overrides = readOverrides(system, { cwd: ctx.cwd, set });
  const walkThrough = warnIfDamaged(
    ctx,
    () => openWalkThrough(workspace, definition),
    "The interviewer's guide leaves it out.",
  );
  const session = startSession(system, { level, minutes, seed, overrides, role });
  return {
    guide: interviewGuide(session, walkThrough),
    page: pageData(system, "answers", await defaultSheet(ctx, system, "answers", overrides)),
    story: walkThrough && storyOf(walkThrough, await defaultSheet(ctx, system, "candidate")),
  };
}

function storyOf({ introduction, start, stages }: WalkThrough, blank: string): Story {
  return {
    introduction,
    start: start.text,
    stages: stages.map(({ title, text, explanation, fixes, design }) => {
      const kept = fixes.filter(({ outcome }) => outcome === "kept");
      const { sheet, diagram } = kept[0]?.design ?? design;
      return {
        title,
        text,
        explanation,
        fixes: [...new Set([...kept, ...fixes])].map((fix) => ({
          title: fix.title,
          text: fix.text,
          outcome: fix.outcome,
        })),
        sheet: ownLines(sheet, blank),
        diagram,
      };
    }),
  };
}
