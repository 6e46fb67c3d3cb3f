import { join, resolve } from "node:path";
import { EXIT, type ExitCode, KataError, createFile } from "../../graders/index.ts";
import type { ArgsOf } from "../commands/args-of.ts";
import type { CliContext } from "../context.ts";
import { pathFrom } from "../terminal/path-from.ts";
import { shellWord } from "../terminal/shell-word.ts";
import { render } from "../workspace/render-template.ts";
import { cannotWrite } from "../workspace/write-problem.ts";

/** Prepares a folder in which a group shares its grades: one file a member, so nothing conflicts. */
export async function run(ctx: CliContext, { action, dir }: ArgsOf<"group">): Promise<ExitCode> {
  if (action !== "init") {
    const why = "use kata group init <folder>";
    throw new KataError("bad-option", { option: "group", value: action, why, command: "group" });
  }
  const folder = resolve(ctx.cwd, dir);
  const shown = shellWord(pathFrom(ctx.cwd, folder));
  for (const [name, template] of [
    ["README.md", "group/README.md.hbs"],
    [".gitattributes", "group/gitattributes.hbs"],
  ] as const) {
    const file = join(folder, name);
    try {
      const isNew = createFile(file, render(template, {}));
      ctx.stdout.write(`${isNew ? "Wrote" : "Kept "} ${pathFrom(ctx.cwd, file)}\n`);
    } catch (error) {
      throw cannotWrite(pathFrom(ctx.cwd, file), error);
    }
  }
  ctx.stdout.write(`\nShare:   kata share --as <name> --to ${shown}\n`);
  ctx.stdout.write(`Compare: kata compare ${shown}\n`);
  return EXIT.ok;
}
