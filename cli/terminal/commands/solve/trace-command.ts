import { pathFrom } from "../../../../graders/files/index.ts";
import {
  gradeWrittenLevels,
  loadKata,
  requireSolutions,
  traceExample,
} from "../../../../graders/katas/index.ts";
import {
  EXIT,
  type ExitCode,
  KataError,
  type PropertyResult,
  type Trace,
} from "../../../../graders/model/index.ts";
import { currentSlug, locateAttempt } from "../../../../graders/records/index.ts";
import type { CliContext } from "../../../context.ts";
import { writePage } from "../../../ui/page/write-page.ts";
import { propertyTitle } from "../../../ui/report/check-words.ts";
import { untilInterrupted } from "../../io/interrupt.ts";
import { LiveLine } from "../../io/live-line.ts";
import { createStyle } from "../../../ui/text/style.ts";
import { wrap } from "../../../ui/text/wrap.ts";
import { foldIdleTimers } from "../../../ui/trace/fold-idle-timers.ts";
import { traceMermaid } from "../../../ui/trace/trace-mermaid.ts";
import { outcomeText } from "../../../ui/grade/outcome-words.ts";
import { traceText } from "../../../ui/trace/trace-text.ts";
import type { ArgsOf } from "../args-of.ts";
import type { DEBUG } from "./usage.ts";

type Args = ArgsOf<typeof DEBUG> & { readonly slug: string };

interface TracedRun {
  readonly title: string;
  readonly story?: Trace;
  /** What broke, or that nothing did. */
  readonly remark?: string;
  readonly failed?: PropertyResult;
}

/** Shows a run of a cluster event by event: the kata's example, or a failure of the attempt. */
export async function run(ctx: CliContext, given: ArgsOf<typeof DEBUG>): Promise<ExitCode> {
  const args = { ...given, slug: given.slug ?? (await currentSlug(ctx, "debug --trace")) };
  const line = new LiveLine(ctx);
  line.show("Running the cluster…");
  let traced: TracedRun;
  try {
    traced = await (args.replay === undefined ? runExample(ctx, args) : runFailure(ctx, args));
  } finally {
    line.clear();
  }
  const { title, story, remark, failed } = traced;
  if (args.html !== undefined && story !== undefined) {
    const { traceHtml } = await import("../../../ui/trace/trace-html.tsx");
    const html = failed
      ? traceHtml(
          `${args.slug}: a run that fails`,
          story,
          `Goal: ${propertyTitle(failed)}\n${remark}`,
        )
      : traceHtml(title, story, remark);
    const page = writePage(ctx.cwd, args.html, html);
    ctx.stderr.write(`Wrote ${pathFrom(ctx.cwd, page)}\n`);
  }
  ctx.stdout.write(
    args.json === true ? formatJson(traced, args.slug) : formatText(ctx, args, traced),
  );
  return EXIT.ok;
}

function formatJson({ story, remark }: TracedRun, kata: string): string {
  const mermaid = story === undefined ? undefined : traceMermaid(foldIdleTimers(story));
  return `${JSON.stringify({ schemaVersion: 1, kata, remark, story, mermaid }, null, 2)}\n`;
}

function formatText(
  ctx: CliContext,
  { mermaid }: Args,
  { title, story, remark }: TracedRun,
): string {
  if (mermaid === true && story !== undefined) return `${traceMermaid(foldIdleTimers(story))}\n`;
  const style = createStyle(ctx.color);
  const width = Math.min(ctx.columns, 100);
  const blocks = [
    style.bold(wrap(title, width)),
    story === undefined ? "" : traceText(foldIdleTimers(story), style, width),
    remark === undefined ? "" : wrap(remark, width, "  "),
  ];
  return `${blocks.filter((block) => block !== "").join("\n")}\n`;
}

async function runExample(ctx: CliContext, args: Args): Promise<TracedRun> {
  const kata = loadKata(ctx, args.slug);
  const isOwn = args.mine === true || args.file !== undefined;
  if (!isOwn) requireSolutions(kata);
  const file = isOwn ? (await locateAttempt(ctx, args.slug, args.file)).file : kata.paths.reference;
  const { story, broken } = await untilInterrupted((signal) => traceExample(kata, file, signal));
  const whose = isOwn ? pathFrom(ctx.cwd, file) : "our solution";
  return {
    title: `${args.slug}: the example, run with ${whose}`,
    story,
    ...(broken === undefined ? {} : { remark: `It broke: ${broken}` }),
  };
}

async function runFailure(ctx: CliContext, args: Args): Promise<TracedRun> {
  const { slug, file } = await locateAttempt(ctx, args.slug, args.file);
  const kata = loadKata(ctx, slug);
  const { replay = "" } = args;
  const report = await untilInterrupted((signal) =>
    gradeWrittenLevels({ kata, file, budget: false, replay, signal }),
  );
  const failed = report.properties.find(({ failure }) => failure !== undefined);
  if (failed?.failure === undefined) {
    const isHeld = report.verdict === "passed";
    const remark = isHeld
      ? "This input passes now."
      : (report.detail ?? "The attempt could not be run.");
    return { title: `${slug}: ${report.verdict}`, remark };
  }
  const { what, actual, story } = failed.failure;
  if (story === undefined) {
    throw new KataError("no-example", {
      slug: `the property ${failed.id} of ${slug}`,
      next: `See the failure: kata grade ${slug} --replay ${replay}`,
    });
  }
  const remark = actual === undefined ? what : `${what}: ${actual}`;
  return { title: `${slug}: ${failed.id} ${outcomeText(failed)}`, story, failed, remark };
}
