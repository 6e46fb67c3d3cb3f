import { readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { fillTemplate, findSystems, ownSystemsFolder } from "../../../../graders/designs/index.ts";
import {
  cannotWrite,
  createFile,
  filesUnder,
  isMissingOrEmpty,
  PACKAGE_ROOT,
  pathFrom,
  wouldOverwrite,
} from "../../../../graders/files/index.ts";
import { EXIT, type ExitCode, KataError } from "../../../../graders/model/index.ts";
import { findWorkspace } from "../../../../graders/records/index.ts";
import type { CliContext } from "../../../context.ts";
import { titleFromSlug } from "../../dialogues/title-from-slug.ts";
import type { ArgsOf } from "../args-of.ts";
import type { WORKSHEET_NEW } from "./usage.ts";

const DESIGNS = join(PACKAGE_ROOT, "templates/worksheets/new/designs");
const SLUG = /^[a-z0-9]+(-[a-z0-9]+)*$/;
/** Subcommand names, which cannot be used for a system. */
const RESERVED = new Set(["list", "grade", "verify", "new", "walk-through"]);

/**
 * Writes a small working definition for a coach to adapt.
 * @throws KataError `bad-option`, `worksheet-exists`, `cannot-write`.
 */
export async function run(
  ctx: CliContext,
  { name: slug }: ArgsOf<typeof WORKSHEET_NEW>,
): Promise<ExitCode> {
  const workspace = findWorkspace(ctx.cwd);
  if (slug === undefined)
    throw new KataError("missing-argument", {
      command: "worksheet new",
      what: "a name",
      example: "pastebin",
    });
  const badOption = (why: string): KataError =>
    new KataError("bad-option", {
      option: "worksheet new",
      value: `"${slug}"`,
      why,
      command: "worksheet",
    });
  if (!SLUG.test(slug) || RESERVED.has(slug))
    throw badOption("use a name in kebab-case, like ticket-booking");
  const existing = findSystems(workspace).get(slug);
  if (existing !== undefined && !isMissingOrEmpty(existing))
    throw badOption("a system with that name already exists");
  const folder = ownSystemsFolder(workspace);
  const definition = join(folder, `${slug}.json`);
  const data = { slug, title: titleFromSlug(slug) };
  const designs = filesUnder(DESIGNS).map((file) => ({
    file: join(folder, slug, relative(DESIGNS, file)),
    text: readFileSync(file, "utf8"),
  }));
  const taken = designs.find(({ file }) => !isMissingOrEmpty(file));
  if (taken !== undefined) throw wouldOverwrite(pathFrom(ctx.cwd, taken.file));
  for (const { file, text } of designs) write(ctx, file, text);
  write(ctx, definition, fillTemplate("new/system.json.hbs", data));
  ctx.stdout.write(
    [
      `Wrote ${pathFrom(ctx.cwd, definition)}`,
      "",
      `Edit:   ${pathFrom(ctx.cwd, definition)}, a small system that works and explains each field`,
      `        ${pathFrom(ctx.cwd, join(folder, slug))}, with its answer and its right and wrong designs`,
      `Check:  kata worksheet verify ${slug}`,
      `Use:    kata worksheet ${slug}`,
      "",
    ].join("\n"),
  );
  return EXIT.ok;
}

function write(ctx: CliContext, file: string, text: string): void {
  const shown = pathFrom(ctx.cwd, file);
  try {
    if (!createFile(file, text)) throw wouldOverwrite(shown);
  } catch (error) {
    throw cannotWrite(shown, error);
  }
}
