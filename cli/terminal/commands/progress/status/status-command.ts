import { pathFrom } from "../../../../../graders/files/index.ts";
import { EXIT, type ExitCode } from "../../../../../graders/model/index.ts";
import { readStatus } from "../../../../../graders/study/index.ts";
import type { CliContext } from "../../../../context.ts";
import { writePage } from "../../../../ui/page/write-page.ts";
import type { ArgsOf } from "../../args-of.ts";
import type { STATUS } from "../usage.ts";
import { statusText } from "./status-text.ts";

/** Shows the user's progress: katas solved, katas in progress, and what is next. */
export async function run(
  ctx: CliContext,
  { json, html }: ArgsOf<typeof STATUS>,
): Promise<ExitCode> {
  const sources = await readStatus(ctx);
  const { status, agenda } = sources;
  if (html !== undefined) {
    const { readProgress } = await import("../../../../../graders/study/status/read-progress.ts");
    const { statusHtml } = await import("../../../../ui/progress/progress-files.tsx");
    const page = writePage(ctx.cwd, html, statusHtml(await readProgress(ctx, sources)));
    ctx.stderr.write(`Wrote ${pathFrom(ctx.cwd, page)}\n`);
  }
  ctx.stdout.write(
    json === true
      ? `${JSON.stringify({ schemaVersion: 1, ...status, step: agenda.step }, null, 2)}\n`
      : statusText(status, agenda, ctx),
  );
  return EXIT.ok;
}
