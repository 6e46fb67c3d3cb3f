import { resolve } from "node:path";
import { cannotWrite, pathFrom, replaceChosenFile } from "../../../../graders/files/index.ts";
import {
  EXIT,
  type ExitCode,
  KataError,
  withoutControls,
} from "../../../../graders/model/index.ts";
import { installedSpecs } from "../../../../graders/records/index.ts";
import {
  compareShares,
  type Comparison,
  readShares,
  type Regrade,
  regradeShares,
  sameMembers,
  withRegrades,
} from "../../../../graders/study/index.ts";
import type { CliContext } from "../../../context.ts";
import { requireProof } from "../../../workspace/katas/require-proof.ts";
import { terminalFace } from "../../dialogues/terminal-face.ts";
import { untilInterrupted } from "../../io/interrupt.ts";
import { LiveLine } from "../../io/live-line.ts";
import type { ArgsOf } from "../args-of.ts";
import { boardHtml } from "./board-html.ts";
import { compareMocks, mocksText } from "./compare-mocks.ts";
import { compareCsv, compareText } from "./compare-text.ts";
import type { COMPARE } from "./usage.ts";

/** Compares members' files kata by kata. Exits 1 if a regrade contradicts a claim. */
export async function run(ctx: CliContext, args: ArgsOf<typeof COMPARE>): Promise<ExitCode> {
  const { shares, unreadable } = readShares(ctx.cwd, args.files);
  for (const { file, why } of unreadable) {
    const name = withoutControls(pathFrom(ctx.cwd, file));
    ctx.stderr.write(`Left out ${name}: ${withoutControls(why)}.\n`);
  }
  if (shares.length === 0) throw new KataError("no-shares", { where: args.files.join(", ") });
  for (const [one, other] of args.json === true ? [] : sameMembers(shares))
    ctx.stderr.write(
      `${one} and ${other} shared the very same grade. If that is one person, delete a file.\n`,
    );
  const specs = await installedSpecs(
    ctx,
    shares.flatMap(({ grades }) => grades),
  );
  const claimed = filterByKata(compareShares(shares, specs), args.kata);
  const regraded = args.regrade === true ? await regrade(ctx, claimed) : undefined;
  const measured = regraded && shares.map((share) => withRegrades(share, regraded));
  const comparison = measured ? filterByKata(compareShares(measured, specs), args.kata) : claimed;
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

function regrade(ctx: CliContext, claimed: Comparison): Promise<readonly Regrade[]> {
  const line = new LiveLine(ctx);
  return untilInterrupted((signal) =>
    regradeShares(ctx, claimed, {
      signal,
      prepare: (kata) => requireProof(ctx, terminalFace(ctx), kata),
      onStart: ({ kata, member }) => line.show(`Grading ${kata} of ${member} again…`),
    }),
  ).finally(() => line.clear());
}

function filterByKata(comparison: Comparison, kata: string | undefined): Comparison {
  if (kata === undefined) return comparison;
  const katas = comparison.katas.filter((each) => each.kata === kata);
  if (katas.length > 0) return { ...comparison, katas };
  const known = comparison.katas.map((each) => each.kata).join(", ");
  const why = `nobody has shared it; shared so far: ${known || "no katas"}`;
  throw new KataError("bad-option", {
    option: "--kata",
    value: kata,
    why,
    command: "group compare",
  });
}
