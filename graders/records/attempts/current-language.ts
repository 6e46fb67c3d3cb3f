import { inLanguage } from "../../katas/catalog/in-language.ts";
import { offersPython } from "../../katas/catalog/python-paths.ts";
import type { KataOnDisk } from "../../katas/catalog/read-index.ts";
import type { Context } from "../../model/context.ts";
import { type Language, languageOf } from "../../model/language.ts";
import { preferredLanguage } from "../preferred-language.ts";
import { findWorkspace } from "../workspace.ts";
import { attemptDirs, findAttemptIn, namedFile } from "./attempt-places.ts";

type Kata = Pick<KataOnDisk, "slug" | "paths">;

/** The language of the user's attempt, or else the one that a new attempt would get. */
export function currentLanguage(
  ctx: Pick<Context, "cwd" | "namedAttempt">,
  kata: Kata,
  dirs: readonly string[] = attemptDirs(ctx, kata.slug),
): Language {
  if (!offersPython(kata.paths)) return "typescript";
  const file = namedFile(ctx, kata.slug) ?? findAttemptIn(dirs, kata);
  return file === undefined ? preferredLanguage(findWorkspace(ctx.cwd)) : languageOf(file);
}

export function inCurrentLanguage<Given extends Kata>(
  ctx: Pick<Context, "cwd" | "namedAttempt">,
  kata: Given,
): Given {
  return inLanguage(kata, currentLanguage(ctx, kata));
}
