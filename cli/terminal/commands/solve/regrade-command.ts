import { EXIT, type ExitCode, KataError } from "../../../../graders/model/index.ts";
import { attemptsToRegrade, regradeAttempts } from "../../../../graders/study/index.ts";
import type { CliContext } from "../../../context.ts";
import { requireProof } from "../../../workspace/katas/require-proof.ts";
import { terminalFrontEnd } from "../../dialogues/terminal-front-end.ts";
import { BatchProgress } from "../../io/batch-progress.ts";
import { untilInterrupted } from "../../io/interrupt.ts";
import type { ArgsOf } from "../args-of.ts";
import { regradeLine, regradeSummary } from "./regrade-text.ts";
import { type GRADE, ONE_ATTEMPT } from "./usage.ts";

/** Regrades attempts after an upgrade. Exits 1 if the same code scores worse than before. */
export async function run(ctx: CliContext, args: ArgsOf<typeof GRADE>): Promise<ExitCode> {
  if (args.slug !== undefined) {
    const why = `it takes no slug; for one attempt, use kata grade ${args.slug}`;
    throw new KataError("bad-option", {
      option: "--outdated",
      value: args.slug,
      why,
      command: "grade",
    });
  }
  // `budget` and `pins` are true unless they are turned off.
  const single = ONE_ATTEMPT.find((name) => args[name] !== undefined && args[name] !== true);
  if (single !== undefined) {
    const value = `with --${args[single] === false ? "no-" : ""}${single}`;
    const why = "without a slug it regrades every attempt; for one, use kata grade <slug> --all";
    throw new KataError("bad-option", { option: "--all", value, why, command: "grade" });
  }
  const isText = args.json !== true;
  const attempts = await attemptsToRegrade(ctx, args);
  if (attempts.length === 0 && isText) {
    const isAll = args.all === true;
    ctx.stdout.write(
      isAll
        ? "There is no attempt here. Find a kata to start: kata status\n"
        : "No attempt here was graded by an older version of its kata. To regrade anyway: kata grade --all\n",
    );
    return EXIT.ok;
  }
  const progress = new BatchProgress(ctx, attempts.length);
  const done = await untilInterrupted((signal) =>
    regradeAttempts(ctx, attempts, {
      signal,
      prepare: (kata) => requireProof(ctx, terminalFrontEnd(ctx), kata),
      onStep: (slug, step) => progress.step(slug, step),
      onDone: (regraded) => {
        progress.finished(regraded.kata);
        progress.clear();
        if (isText) ctx.stdout.write(regradeLine(regraded, ctx));
      },
    }),
  ).finally(() => progress.clear());
  ctx.stdout.write(
    isText
      ? regradeSummary(done, ctx)
      : `${JSON.stringify({ schemaVersion: 1, regraded: done }, null, 2)}\n`,
  );
  return done.some(({ isWorse }) => isWorse) ? EXIT.failed : EXIT.ok;
}
