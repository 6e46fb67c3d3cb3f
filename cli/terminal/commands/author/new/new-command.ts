import { existsSync, readFileSync, rmSync } from "node:fs";
import { dirname, join, sep } from "node:path";
import {
  cannotWrite,
  createFile,
  docsPage,
  pathFrom,
  wouldOverwrite,
} from "../../../../../graders/files/index.ts";
import { SHARED_RULES } from "../../../../../graders/katas/index.ts";
import { EXIT, type ExitCode, KataError, slugIn } from "../../../../../graders/model/index.ts";
import type { CliContext } from "../../../../context.ts";
import { requireEditable } from "../../../../workspace/packs/may-edit.ts";
import type { ArgsOf } from "../../args-of.ts";
import { authoredCollection } from "../authored-collection.ts";
import type { NEW } from "../usage.ts";
import { describeKata } from "./describe-kata.ts";
import { kataFiles } from "./kata-files.ts";
import { scaffoldOf } from "../../../../workspace/packs/authoring/scaffolds.ts";

const BUILT_IN_STEPS = [
  "3. Replace the other solution, mistakes, example tests, budgets and notes.",
  "   The example verifies as it is, so verify will not remind you.",
  '4. Set "status": "stable" in kata.json. Until then, it is a draft that no user gets.',
];
const PACK_STEPS = [
  "The other files are optional: the build deletes those that you leave as they are.",
  'To keep the kata from students for now, set "status": "draft" in kata.json.',
];

/** Writes a complete example kata of the chosen kind, and says how to turn it into a new one. */
export async function run(ctx: CliContext, args: ArgsOf<typeof NEW>): Promise<ExitCode> {
  const { root, pack, command } = authoredCollection(ctx);
  if (root.split(sep).includes("node_modules")) {
    throw new KataError("installed-collection", { root });
  }
  requireEditable(ctx, root);
  const kata = await describeKata(ctx, { root, pack }, args);
  if (kata.kind === "system" && pack?.format === 1) {
    const why = "the releases that read a pack of format 1 cannot run a service kata";
    throw new KataError("bad-option", {
      option: "--kind",
      value: "system",
      why,
      command: "author new",
    });
  }
  const slug = slugIn(pack?.namespace, kata.slug);
  const files = new Map(kataFiles(root, kata, pack));
  // The statement links to the shared rules, so a pack needs its own copy.
  const rules = join(root, "katas", "RULES.md");
  if (pack !== undefined && !existsSync(rules))
    files.set(rules, readFileSync(SHARED_RULES, "utf8"));
  const newPaths = [...files.keys()].filter((file) => !existsSync(file)).map(topmostMissing);
  for (const [file, text] of files) {
    try {
      if (!createFile(file, text)) throw wouldOverwrite(pathFrom(ctx.cwd, file));
    } catch (error) {
      // Removes the new files, because a half-written kata would block the next try.
      for (const path of newPaths) if (existsSync(path)) rmSync(path, { recursive: true });
      throw cannotWrite(pathFrom(ctx.cwd, file), error);
    }
  }
  for (const file of files.keys()) ctx.stdout.write(`Wrote ${pathFrom(ctx.cwd, file)}\n`);
  const { example, hasClass, guide } = scaffoldOf(kata.kind);
  const isClassUnused = args.class !== undefined && !hasClass;
  ctx.stdout.write(
    [
      "",
      `These files are an example, not your kata yet: ${example}.`,
      ...(isClassUnused ? ["It exports only functions, so --class was not used."] : []),
      "",
      "1. Write your interface in stub.ts, and your task in README.md.",
      "2. Write solution.ts, and change the spec as its comments say.",
      ...(pack === undefined ? BUILT_IN_STEPS : PACK_STEPS),
      "",
      pack === undefined
        ? `Check each step:              ${command} author verify ${slug} --quick`
        : `Hand it out:                  ${command} pack build --for students`,
      ...(kata.kind === "system"
        ? [`Measure your designs:         ${command} author docs ${slug}`]
        : []),
      ...(pack === undefined ? [`Try it as a candidate would:  kata start ${slug}`] : []),
      `The guide:                    ${pathFrom(ctx.cwd, docsPage("authoring/writing-a-kata.md"))}`,
      ...(guide === undefined
        ? []
        : [`For this kind of kata:        ${pathFrom(ctx.cwd, docsPage(guide))}`]),
      "",
    ].join("\n"),
  );
  return EXIT.ok;
}

function topmostMissing(path: string): string {
  return existsSync(dirname(path)) ? path : topmostMissing(dirname(path));
}
