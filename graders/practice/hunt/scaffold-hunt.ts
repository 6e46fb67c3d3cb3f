import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { KataOnDisk } from "../../content/catalog/read-index.ts";
import { render } from "../../content/catalog/render-template.ts";
import { valueExports as stubExports } from "../../content/catalog/stub-exports.ts";
import { cannotWrite } from "../../content/files/describe-file-error.ts";
import { pathFrom } from "../../content/files/path-from.ts";
import { createFile, isMissingOrEmpty } from "../../content/files/replace-file.ts";
import type { Context } from "../../content/model/context.ts";
import { KataError } from "../../content/model/kata-error.ts";
import { nameOf } from "../../content/model/slug.ts";
import { startAttempt } from "../workspace/start-attempt.ts";
import { ATTEMPTS } from "../workspace/workspace.ts";

export function huntFile(workspace: string, slug: string): string {
  return join(workspace, ATTEMPTS, slug, "hunt.ts");
}

/**
 * Writes hunt.ts next to the attempt, whose types it uses, and starts the attempt if necessary.
 * Never overwrites an existing hunt.ts.
 */
export async function scaffoldHunt(
  ctx: Context,
  kata: KataOnDisk,
  workspace: string,
): Promise<string> {
  const { slug, title, paths } = kata;
  const file = huntFile(workspace, slug);
  if (!existsSync(dirname(file))) await startAttempt(ctx, kata);
  if (!isMissingOrEmpty(file)) return file;
  const exports = stubExports(readFileSync(paths.stub, "utf8"));
  if (exports.length === 0) throw new KataError("nothing-to-hunt", { slug });
  const data = { slug, title, name: nameOf(slug), exports: exports.join(", ") };
  try {
    createFile(file, render("attempt/hunt.ts.hbs", data));
  } catch (error) {
    throw cannotWrite(pathFrom(ctx.cwd, file), error);
  }
  return file;
}
