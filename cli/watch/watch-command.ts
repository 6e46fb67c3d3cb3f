import { gradeAttempt, loadKata, WarmSpec, EXIT, type ExitCode } from "../../graders/index.ts";
import type { ArgsOf } from "../commands/args-of.ts";
import type { CliContext } from "../context.ts";
import { appendReport } from "../record/history-file.ts";
import { readRecords } from "../record/records.ts";
import { isPlain } from "../terminal/marks.ts";
import { instantOf } from "../workspace/instant.ts";
import { locateAttempt } from "../workspace/workspace.ts";
import { readKeys } from "./read-keys.ts";
import { runKey, type KeyAction } from "./run-key.ts";
import { FileWatch } from "./watch-file.ts";
import { clockText, watchScreen } from "./watch-screen.ts";
import { WatchSession, type WatchView } from "./watch-session.ts";

const WIPE = "\u001B[2J\u001B[3J\u001B[H";

/** Grades an attempt at every save, until the user leaves. */
export async function run(ctx: CliContext, args: ArgsOf<"watch">): Promise<ExitCode> {
  let slug = args.slug;
  for (;;) {
    const next = await watchOne(ctx, slug, args.poll === true);
    if (next === undefined) return EXIT.ok;
    slug = next;
  }
}

/** Watches one attempt; settles with the kata to go on with, or undefined to end. */
async function watchOne(
  ctx: CliContext,
  wanted: string | undefined,
  polls: boolean,
): Promise<string | undefined> {
  const { slug, file, workspace } = await locateAttempt(ctx, wanted, undefined, "watch");
  const kata = loadKata(ctx, slug);
  const attempt = readRecords(ctx).of(slug).attempts.at(-1);
  const [startedAt, timedMinutes] = [instantOf(attempt?.startedAt), attempt?.timedMinutes];
  const warm = new WarmSpec();
  const hasKeys = process.stdin.isTTY && ctx.isTty;
  let isCovered = false;
  // What is wiped away is read aloud to nobody.
  const clear = isPlain() ? "\n" : WIPE;
  const show = (view: WatchView): void => {
    if (isCovered) return;
    // A log of reports where there is no screen to draw on.
    if (!hasKeys && (view.state === "grading" || view.state === "timing")) return;
    const clock =
      startedAt === undefined || timedMinutes === undefined
        ? undefined
        : clockText(startedAt, timedMinutes, ctx.now());
    const columns = process.stdout.columns || ctx.columns;
    const scene = { slug, file, clock, hasKeys };
    const text = watchScreen(view, scene, { ...ctx, columns });
    ctx.stdout.write(hasKeys ? `${clear}${text}` : `${text}\n`);
  };
  const session = new WatchSession({
    show,
    keep: (report) => appendReport(ctx, workspace, report),
    grade: ({ budget, only }, signal) =>
      gradeAttempt({ kata, file, budget, signal, warm, ...(only === undefined ? {} : { only }) }),
  });
  const files = new FileWatch(
    file,
    {
      onSave: () => session.run(),
      onGone: () => session.gone(),
      onPolling: () => session.remark("Your system sends no events for this folder: polling now."),
    },
    polls,
  );
  const redraw = (): void => session.redraw();
  process.stdout.on("resize", redraw);
  try {
    warm.prepareWorker();
    session.run();
    return await readKeys(hasKeys, async (key): Promise<KeyAction> => {
      if (isCovered) {
        isCovered = false;
        session.redraw();
        return { kind: "stay" };
      }
      const action = await runKey(ctx, key, { slug, session });
      if (action.kind === "cover") {
        isCovered = true;
        ctx.stdout.write(`${clear}${action.text}\nPress any key to go back.\n`);
      }
      return action;
    });
  } finally {
    process.stdout.removeListener("resize", redraw);
    await files.close();
    await session.stop();
    await warm.close();
  }
}
