import type { CliContext } from "../../context.ts";
import type { Face, Activity } from "../../workspace/face.ts";
import { BatchProgress } from "../io/batch-progress.ts";
import { GradeProgressLine } from "../io/grade-progress.ts";
import { untilInterrupted } from "../io/interrupt.ts";
import { withProgress } from "./with-progress.ts";

const STATUS_LINES: Readonly<Record<Activity, string>> = {
  "planting-mistakes": "Planting mistakes…",
  "checking-repair": "Checking…",
  "judging-repair": "Looking for each mistake…",
  "measuring-naive-service": "Putting the service under load…",
  "measuring-service": "Putting your service under load…",
};

/** Shows slow work in a status line on stderr, and cancels it on Ctrl-C. */
export function terminalFace(ctx: CliContext): Face {
  return {
    run: (activity, work) => withProgress(ctx, STATUS_LINES[activity], work),
    grade(work) {
      const line = new GradeProgressLine(ctx);
      return untilInterrupted((signal) => work(signal, (it) => line.show(it))).finally(() =>
        line.clear(),
      );
    },
    verify(slug, work) {
      ctx.stderr.write(`Verifying ${slug} before its first use…\n`);
      return untilInterrupted((signal) => work(signal, new BatchProgress(ctx, 1)));
    },
    async confirmFingerprint({ namespace, author }, fingerprint) {
      const { askYesOrNo } = await import("./consent.ts");
      return await askYesOrNo(
        ctx,
        `The pack ${namespace} (by ${author}) has the fingerprint ${fingerprint}. Is that the one your teacher gave you?`,
      );
    },
  };
}
