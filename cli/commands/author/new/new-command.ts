import { existsSync, rmSync } from "node:fs";
import { dirname, sep } from "node:path";
import {
  pathFrom,
  cannotWrite,
  wouldOverwrite,
  EXIT,
  KataError,
  type ExitCode,
  createFile,
  slugIn,
} from "../../../../graders/index.ts";
import type { CliContext } from "../../../context.ts";
import type { ArgsOf } from "../../args-of.ts";
import { authoredCollection } from "../authored-collection.ts";
import type { NEW } from "../usage.ts";
import { describeKata } from "./describe-kata.ts";
import { kataFiles } from "./kata-files.ts";

/** Scaffolds a kata that compiles and runs, and fails verification where it is still unwritten. */
export async function run(ctx: CliContext, args: ArgsOf<typeof NEW>): Promise<ExitCode> {
  const { root, pack, command } = authoredCollection(ctx);
  if (root.split(sep).includes("node_modules")) {
    throw new KataError("installed-collection", { root });
  }
  const kata = await describeKata(ctx, root, args);
  const slug = slugIn(pack?.namespace, kata.slug);
  const files = new Map(kataFiles(root, kata, pack));
  const newPaths = [...files.keys()].filter((file) => !existsSync(file)).map(topmostMissing);
  for (const [file, text] of files) {
    try {
      if (!createFile(file, text)) throw wouldOverwrite(pathFrom(ctx.cwd, file));
    } catch (error) {
      // A half-written kata would block the next try.
      for (const path of newPaths) if (existsSync(path)) rmSync(path, { recursive: true });
      throw cannotWrite(pathFrom(ctx.cwd, file), error);
    }
  }
  for (const file of files.keys()) ctx.stdout.write(`Wrote ${pathFrom(ctx.cwd, file)}\n`);
  ctx.stdout.write(
    [
      "",
      `See what is left to do:       ${command} author verify ${slug}`,
      ...(pack === undefined ? [`Try it as a candidate would:  kata start ${slug}`] : []),
      "The guide:                    docs/writing-a-kata.md",
      ...(kata.kind === "simulation"
        ? ["For clusters:                 docs/cluster-katas.md"]
        : []),
      "",
    ].join("\n"),
  );
  return EXIT.ok;
}

function topmostMissing(path: string): string {
  return existsSync(dirname(path)) ? path : topmostMissing(dirname(path));
}
