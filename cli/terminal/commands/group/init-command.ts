import { join, resolve } from "node:path";
import {
  cannotWrite,
  createFile,
  pathFrom,
  render,
  shellWord,
} from "../../../../graders/files/index.ts";
import { EXIT, type ExitCode } from "../../../../graders/model/index.ts";
import type { CliContext } from "../../../context.ts";
import type { ArgsOf } from "../args-of.ts";
import type { INIT } from "./usage.ts";

/** Prepares a folder for sharing. Each member writes their own files, so nothing conflicts. */
export async function run(ctx: CliContext, args: ArgsOf<typeof INIT>): Promise<ExitCode> {
  const folder = resolve(ctx.cwd, args.dir);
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
  ctx.stdout.write(
    `\nShare:   kata group share --as <name> --to ${shown} --with-designs --with-source\n`,
  );
  ctx.stdout.write(`Compare: kata group compare ${shown}\n`);
  return EXIT.ok;
}
