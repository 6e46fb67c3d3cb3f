import { existsSync, rmSync } from "node:fs";
import { dirname, sep } from "node:path";
import { EXIT, KataError, type ExitCode, createFile, slugIn } from "../../graders/index.ts";
import type { ArgsOf } from "../commands/args-of.ts";
import type { CliContext } from "../context.ts";
import { authoredCollection } from "../packs/authored-collection.ts";
import { pathFrom } from "../terminal/path-from.ts";
import { cannotWrite, wouldOverwrite } from "../workspace/write-problem.ts";
import { describeKata } from "./describe-kata.ts";
import { kataFiles } from "./kata-files.ts";

/** Writes every file of a new kata: it compiles, runs, and is red where it is not written yet. */
export async function run(ctx: CliContext, args: ArgsOf<"new">): Promise<ExitCode> {
  const { root, pack, command } = authoredCollection(ctx);
  if (root.split(sep).includes("node_modules")) {
    throw new KataError("installed-collection", { root });
  }
  const kata = await describeKata(ctx, root, args);
  const slug = slugIn(pack?.namespace, kata.slug);
  const files = new Map(kataFiles(root, kata, pack));
  const fresh = [...files.keys()].filter((file) => !existsSync(file)).map(topmostMissing);
  for (const [file, text] of files) {
    try {
      if (!createFile(file, text)) throw wouldOverwrite(pathFrom(ctx.cwd, file));
    } catch (error) {
      // Half a kata would block the next try.
      for (const path of fresh) if (existsSync(path)) rmSync(path, { recursive: true });
      throw cannotWrite(pathFrom(ctx.cwd, file), error);
    }
  }
  for (const file of files.keys()) ctx.stdout.write(`Wrote ${pathFrom(ctx.cwd, file)}\n`);
  ctx.stdout.write(
    [
      "",
      `See what is left to do:       ${command} verify ${slug}`,
      ...(pack === undefined ? [`Try it as a candidate would:  kata start ${slug}`] : []),
      "The guide:                    docs/writing-a-kata.md",
      "",
    ].join("\n"),
  );
  return EXIT.ok;
}

function topmostMissing(path: string): string {
  return existsSync(dirname(path)) ? path : topmostMissing(dirname(path));
}
