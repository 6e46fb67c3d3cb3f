import { systemsInUse } from "../../../graders/designs/index.ts";
import type { LibraryEntry } from "../../../graders/model/index.ts";
import { findWorkspace } from "../../../graders/records/index.ts";
import { SYSTEMS_CHAPTER } from "../../../graders/rounds/index.ts";
import {
  lessonNames,
  technologyNames,
  nameOfId,
  readPackLessons,
} from "../../../graders/study/index.ts";
import type { CliContext } from "../../context.ts";
import { ADDRESS, NAMED_PAGES } from "../../workspace/api/addresses.ts";

/** Each name that `kata open` takes, with the address of its page. */
export function appPages(
  ctx: CliContext,
  index: readonly LibraryEntry[],
): (readonly [name: string, address: string])[] {
  return [
    ...index.map(({ slug }) => [slug, ADDRESS.kata(slug)] as const),
    ...index
      .filter(({ chapter }) => chapter === SYSTEMS_CHAPTER)
      .map(({ slug }) => [`${slug}/round`, ADDRESS.scaling(slug)] as const),
    ...[...systemsInUse(findWorkspace(ctx.cwd)).values()].flatMap(({ slug, pack }) =>
      [slug, ...(pack === undefined ? [] : [`${pack}/${slug}`])].flatMap((name) => [
        [name, ADDRESS.design(slug)] as const,
        [`${name}/answer`, ADDRESS.ourDesign(slug)] as const,
        [`${name}/round`, ADDRESS.newRound(slug)] as const,
      ]),
    ),
    ...lessonNames(ctx.root).map((lesson) => [lesson, ADDRESS.lesson(lesson)] as const),
    ...readPackLessons(ctx).map(({ name }) => [nameOfId(name), ADDRESS.lesson(name)] as const),
    ...technologyNames(ctx.root).map((name) => [name, ADDRESS.technology(name)] as const),
    ...Object.entries(NAMED_PAGES),
  ];
}
