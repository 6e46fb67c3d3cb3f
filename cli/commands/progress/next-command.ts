import { EXIT, type ExitCode, findKata } from "../../../graders/index.ts";
import { nextCommand, nextKata } from "../../../graders/practice/status/next-kata.ts";
import type { CliContext } from "../../context.ts";

/** The old `kata status`: suggests a kata and the command to start or continue it. */
export async function run(ctx: CliContext): Promise<ExitCode> {
  const next = await nextKata(ctx);
  if (next === undefined) {
    ctx.stdout.write("You have solved every kata. Write one: kata author new <slug>\n");
    return EXIT.ok;
  }
  const { title, chapter } = await findKata(ctx, next.slug);
  ctx.stdout.write(`${next.slug}: ${title} (${chapter})\n\n`);
  ctx.stdout.write(`Read: kata show ${next.slug}\nGo:   ${nextCommand(next)}\n`);
  return EXIT.ok;
}
