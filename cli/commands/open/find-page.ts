import { KataError, readIndex, suggest } from "../../../graders/index.ts";
import { lessonNames } from "../../../graders/practice/plan/lesson.ts";
import { findWorkspace } from "../../../graders/practice/workspace/workspace.ts";
import { findSystems } from "../../../graders/worksheet/definition/find-systems.ts";
import type { CliContext } from "../../context.ts";
import { ADDRESS } from "../../workspace/api/addresses.ts";

/**
 * The address of a kata, a system, a lesson or a section. Where a name is shared, the first of these
 * wins, and the address names any of them: `designs/leaderboard`.
 * @throws KataError `unknown-page`
 */
export async function findPage(ctx: CliContext, name: string): Promise<string> {
  const pages = [
    ...(await readIndex(ctx)).map(({ slug }) => [slug, ADDRESS.kata(slug)] as const),
    ...[...findSystems(findWorkspace(ctx.cwd)).keys()].flatMap((slug) => [
      [slug, ADDRESS.design(slug)] as const,
      [`${slug}/round`, ADDRESS.newRound(slug)] as const,
    ]),
    ...lessonNames(ctx.root).map((lesson) => [lesson, ADDRESS.lesson(lesson)] as const),
    ...(["today", "lessons", "katas", "designs", "cards", "progress"] as const).map(
      (section) => [section, ADDRESS[section]] as const,
    ),
  ];
  const found = pages.find(([short, address]) => short === name || address === `/${name}`);
  if (found !== undefined) return found[1];
  const similar = suggest(
    name,
    pages.map(([short]) => short),
  );
  const next =
    similar === undefined ? "Browse them all: kata open" : `Did you mean: kata open ${similar}`;
  throw new KataError("unknown-page", { name, next });
}
