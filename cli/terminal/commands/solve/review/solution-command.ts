import { readFileSync } from "node:fs";
import { pathFrom } from "../../../../../graders/files/index.ts";
import { findKata } from "../../../../../graders/katas/index.ts";
import {
  EXIT,
  type ExitCode,
  languageOf,
  withoutControls,
} from "../../../../../graders/model/index.ts";
import { currentSlug, inCurrentLanguage } from "../../../../../graders/records/index.ts";
import type { CliContext } from "../../../../context.ts";
import { renderMarkdown } from "../../../../ui/text/markdown.ts";
import { createStyle } from "../../../../ui/text/style.ts";
import { openSolution } from "../../../../workspace/katas/open-solution.ts";
import { readNotes } from "../../../../workspace/katas/read-notes.ts";
import { printLong } from "../../../io/pager.ts";
import type { ArgsOf } from "../../args-of.ts";
import type { REVIEW } from "../usage.ts";

const COMMAND = "review --solution";

/** Prints the reference and its notes, once the user has solved it or given up. */
export async function run(ctx: CliContext, args: ArgsOf<typeof REVIEW>): Promise<ExitCode> {
  const wanted = args.slug ?? (await currentSlug(ctx, COMMAND, { mayGuess: false }));
  const kata = inCurrentLanguage(ctx, await findKata(ctx, wanted));
  openSolution(ctx, kata, { givesUp: args.giveUp === true, command: COMMAND });
  const { slug, paths } = kata;
  if (args.json === true) {
    const [code, notes] = [readFileSync(paths.reference, "utf8"), readNotes(paths)];
    const solution = { schemaVersion: 1, kata: slug, file: paths.reference, code, notes };
    ctx.stdout.write(`${JSON.stringify(solution, null, 2)}\n`);
    return EXIT.ok;
  }
  const { bold } = createStyle(ctx.color);
  const code = withoutControls(readFileSync(paths.reference, "utf8")).trimEnd();
  const comment = languageOf(paths.reference) === "python" ? "#" : "//";
  const heading = bold(`${comment} ${pathFrom(ctx.cwd, paths.reference)}`);
  await printLong(ctx, `${heading}\n\n${code}\n\n${renderMarkdown(readNotes(paths), ctx)}`);
  return EXIT.ok;
}
