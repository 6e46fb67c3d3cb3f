import { EXIT, type ExitCode } from "../../../graders/index.ts";
import { chooseNextStep } from "../../../graders/practice/status/next-step.ts";
import { readStatus } from "../../../graders/practice/status/read-status.ts";
import { findWorkspace } from "../../../graders/practice/workspace/workspace.ts";
import type { CliContext } from "../../context.ts";
import { startText } from "../../ui/start-text.ts";
import { readKey } from "../../ui/terminal/read-key.ts";
import { createStyle } from "../../ui/terminal/style.ts";
import { wrap } from "../../ui/terminal/wrap.ts";
import { progressLine } from "./status/status-text.ts";

/** Bare `kata`: the one thing to do next. On a terminal, Enter opens the kata that it names. */
export async function welcome(ctx: CliContext): Promise<ExitCode> {
  const { status, index } = await readStatus(ctx);
  const { why, command, kata } = chooseNextStep(status, index, findWorkspace(ctx.cwd));
  const { bold, dim } = createStyle(ctx.color);
  const more = dim("Your progress: kata status   All commands: kata --help");
  ctx.stdout.write(
    `${progressLine(status)}\n\n${wrap(why, ctx.columns)}\nNext: ${bold(command)}\n\n${more}\n`,
  );
  if (kata === undefined || !ctx.isTty || !process.stdin.isTTY) return EXIT.ok;
  const what = kata.verb === "start" ? "starts and watches" : "watches";
  ctx.stdout.write(`\nEnter ${what} ${kata.slug}; any other key quits. `);
  const key = await readKey();
  ctx.stdout.write("\n");
  if (key !== "return" && key !== "enter") return EXIT.ok;
  // Imported on demand: they load the grader.
  const { startKata } = await import("../../flows/start-kata.ts");
  const { watchAttempts } = await import("../../flows/watch/watch-attempts.ts");
  if (kata.verb === "start") ctx.stdout.write(startText(await startKata(ctx, kata.slug), ctx));
  await watchAttempts(ctx, kata.slug);
  return EXIT.ok;
}
