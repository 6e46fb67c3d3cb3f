import { resolve } from "node:path";
import { EXIT, type ExitCode, KataError, replaceChosenFile } from "../../graders/index.ts";
import type { ArgsOf } from "../commands/args-of.ts";
import type { CliContext } from "../context.ts";
import { installedSpecs } from "../record/installed-specs.ts";
import { pathFrom } from "../terminal/path-from.ts";
import { withoutControls } from "../terminal/style.ts";
import { cannotWrite } from "../workspace/write-problem.ts";
import { boardHtml } from "./board-html.ts";
import { compareMocks, mocksText } from "./compare-mocks.ts";
import { compareShares, type Comparison } from "./compare-shares.ts";
import { compareCsv, compareText } from "./compare-text.ts";
import { readShares } from "./read-shares.ts";
import { regradeShares, withRegrades } from "./regrade-shares.ts";

/** Compares members' files kata by kata: 0, or 1 when a regrade found what was not claimed. */
export async function run(ctx: CliContext, args: ArgsOf<"compare">): Promise<ExitCode> {
  const { shares, unreadable } = readShares(ctx.cwd, args.files);
  for (const { file, why } of unreadable) {
    const name = withoutControls(pathFrom(ctx.cwd, file));
    ctx.stderr.write(`Left out ${name}: ${withoutControls(why)}.\n`);
  }
  if (shares.length === 0) throw new KataError("no-shares", { where: args.files.join(", ") });
  const specs = await installedSpecs(
    ctx,
    shares.flatMap(({ grades }) => grades),
  );
  const claimed = only(compareShares(shares, specs), args.kata);
  const regraded = args.regrade === true ? await regradeShares(ctx, claimed) : undefined;
  const measured = regraded && shares.map((share) => withRegrades(share, regraded));
  const comparison = measured ? only(compareShares(measured, specs), args.kata) : claimed;
  const mocks = compareMocks(shares, args.kata);
  if (args.html !== undefined) {
    const file = resolve(ctx.cwd, args.html);
    try {
      replaceChosenFile(file, boardHtml(comparison, regraded, mocks));
    } catch (error) {
      throw cannotWrite(pathFrom(ctx.cwd, file), error);
    }
    ctx.stderr.write(`Wrote ${pathFrom(ctx.cwd, file)}\n`);
  }
  if (args.json === true) {
    const result = { schemaVersion: 1, ...comparison, mocks, regraded, leftOut: unreadable };
    ctx.stdout.write(`${JSON.stringify(result, null, 2)}\n`);
  } else if (args.csv === true) ctx.stdout.write(compareCsv(comparison));
  else
    ctx.stdout.write(
      mocksText(mocks, ctx) + compareText(comparison, regraded, ctx, args.kata !== undefined),
    );
  return regraded?.some(({ differs }) => differs !== undefined) === true ? EXIT.failed : EXIT.ok;
}

function only(comparison: Comparison, kata: string | undefined): Comparison {
  if (kata === undefined) return comparison;
  const katas = comparison.katas.filter((each) => each.kata === kata);
  if (katas.length > 0) return { ...comparison, katas };
  const known = comparison.katas.map((each) => each.kata).join(", ");
  const why = `nobody has shared it; shared so far: ${known || "no katas"}`;
  throw new KataError("bad-option", { option: "--kata", value: kata, why, command: "compare" });
}
