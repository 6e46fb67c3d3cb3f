import { join } from "node:path";
import { EXIT, type ExitCode, KataError, createFile, isVacant } from "../../graders/index.ts";
import { findSystems, ownSystemsFolder } from "../../graders/worksheet/definition/find-systems.ts";
import { fillTemplate } from "../../graders/worksheet/render/fill-template.ts";
import type { ArgsOf } from "../commands/args-of.ts";
import type { CliContext } from "../context.ts";
import { pathFrom } from "../terminal/path-from.ts";
import { findWorkspace } from "../workspace/workspace.ts";
import { cannotWrite, wouldOverwrite } from "../workspace/write-problem.ts";

const SLUG = /^[a-z0-9]+(-[a-z0-9]+)*$/;
/** First words of the command that are no system. */
const TAKEN = new Set(["list", "grade", "verify", "new"]);

/**
 * Writes a small definition that works, for a coach to make their own of it.
 * @throws KataError `bad-option`, `worksheet-exists`, `cannot-write`.
 */
export async function run(
  ctx: CliContext,
  { name: slug }: ArgsOf<"worksheet new">,
): Promise<ExitCode> {
  const workspace = findWorkspace(ctx.cwd);
  if (slug === undefined)
    throw new KataError("missing-argument", {
      command: "worksheet new",
      what: "a name",
      example: "pastebin",
    });
  const refuse = (why: string): KataError =>
    new KataError("bad-option", {
      option: "worksheet new",
      value: `"${slug}"`,
      why,
      command: "worksheet",
    });
  if (!SLUG.test(slug) || TAKEN.has(slug))
    throw refuse("use a name in kebab-case, like ticket-booking");
  const taken = findSystems(workspace).get(slug);
  if (taken !== undefined && !isVacant(taken))
    throw refuse("a system with that name already exists");
  const folder = ownSystemsFolder(workspace);
  const definition = join(folder, `${slug}.json`);
  const data = { slug, title: titleOf(slug) };
  write(ctx, definition, fillTemplate("new/system.json.hbs", data));
  ctx.stdout.write(
    [
      `Wrote ${pathFrom(ctx.cwd, definition)}`,
      "",
      `Edit:   ${pathFrom(ctx.cwd, definition)}, a small system that works and explains each field`,
      `Check:  kata worksheet verify ${slug}`,
      `Use:    kata worksheet ${slug}`,
      "",
    ].join("\n"),
  );
  return EXIT.ok;
}

function titleOf(slug: string): string {
  const words = slug.replaceAll("-", " ");
  return words.charAt(0).toUpperCase() + words.slice(1);
}

function write(ctx: CliContext, file: string, text: string): void {
  const shown = pathFrom(ctx.cwd, file);
  try {
    if (!createFile(file, text)) throw wouldOverwrite(shown);
  } catch (error) {
    throw cannotWrite(shown, error);
  }
}
