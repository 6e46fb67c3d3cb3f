import { existsSync } from "node:fs";
import { EXIT, type ExitCode, KataError, findKata } from "../../graders/index.ts";
import type { ArgsOf } from "../commands/args-of.ts";
import type { CliContext } from "../context.ts";
import { gradeText } from "../grade/grade-text.ts";
import { requireProof } from "../packs/require-proof.ts";
import { pathFrom } from "../terminal/path-from.ts";
import { requireSlug } from "../workspace/locate-attempt.ts";
import { warnIfDamaged } from "../workspace/state-file.ts";
import { findWorkspace } from "../workspace/workspace.ts";
import { beginRepair } from "./begin-repair.ts";
import { checkRepair, endRepair } from "./end-repair.ts";
import { readRepair } from "./read-repair.ts";
import { type Repair, repairFile } from "./repair-folder.ts";
import { failingText, resultText, taskText } from "./repair-text.ts";

/** Plants mistakes in a right answer; run again, it checks the fixes, and ends when all properties hold. */
export async function run(ctx: CliContext, args: ArgsOf<"repair">): Promise<ExitCode> {
  const kata = await findKata(ctx, await requireSlug(ctx, args.slug, "repair"));
  await requireProof(ctx, kata);
  const { slug } = kata;
  const workspace = findWorkspace(ctx.cwd);
  const file = repairFile(workspace, slug);
  const print = (facts: object, text: string): void =>
    void ctx.stdout.write(
      args.json === true
        ? `${JSON.stringify({ schemaVersion: 1, kata: slug, file, ...facts }, null, 2)}\n`
        : text,
    );
  const showTask = (repair: Repair): ExitCode => {
    const { seed, blind, mistakes } = repair;
    print({ state: "open", seed, blind, bugs: mistakes.length }, taskText(slug, file, repair, ctx));
    return EXIT.ok;
  };

  const read = (): Repair | undefined =>
    existsSync(file) ? readRepair(workspace, slug) : undefined;
  // Options that describe a repair are the way out of a damaged one.
  const canReplace = args.done !== true && (args.seed ?? args.bugs ?? args.blind) !== undefined;
  const repair = canReplace ? warnIfDamaged(ctx, read, "Starting another repair.") : read();
  if (repair === undefined && args.done === true) throw new KataError("no-repair", { slug });
  if (repair === undefined || (args.done !== true && asksForAnother(args, repair))) {
    const begun = await beginRepair(ctx, slug, args);
    if (begun.keptIn !== undefined)
      ctx.stderr.write(`Your last repair is kept in ${pathFrom(ctx.cwd, begun.keptIn)}\n`);
    return showTask(begun.repair);
  }
  if (repair.blind && args.done !== true) return showTask(repair);
  const report = await checkRepair(ctx, slug);
  if (report.verdict === "inconclusive") throw new KataError("too-busy");
  // A typo must not end a repair, not even a blind one.
  if (report.verdict === "ungradable") {
    print(
      { state: "open", report },
      gradeText(report, ctx).replace(`kata grade ${slug}`, `kata repair ${slug}`),
    );
    return EXIT.ungradable;
  }
  if (report.verdict !== "passed" && args.done !== true) {
    print({ state: "open", report }, failingText(report, ctx));
    return EXIT.failed;
  }
  const { end, result } = await endRepair(ctx, slug, repair, report);
  print(
    { state: "ended", ...end, ...result },
    `${resultText(end, result, ctx)}Another one: kata repair ${slug}\n`,
  );
  return end.points === 100 ? EXIT.ok : EXIT.failed;
}

/** Repeating the command that began a repair checks it. */
function asksForAnother({ bugs, seed, blind }: ArgsOf<"repair">, repair: Repair): boolean {
  return (
    (bugs ?? repair.mistakes.length) !== repair.mistakes.length ||
    (seed ?? repair.seed) !== repair.seed ||
    (blind ?? repair.blind) !== repair.blind
  );
}
