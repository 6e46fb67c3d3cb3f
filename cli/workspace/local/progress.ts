import { z } from "zod";
import { kataHistories } from "../../../graders/practice/record/kata-history.ts";
import { readRecords } from "../../../graders/practice/record/records.ts";
import { readStatus } from "../../../graders/practice/status/read-status.ts";
import type { ProgressApi } from "../api/progress.ts";
import { checked } from "./checked.ts";
import type { LocalContext } from "./local-context.ts";

export function localProgress(ctx: LocalContext): ProgressApi {
  return {
    overview: checked(z.void(), async () => {
      const { readProgress } = await import("../../../graders/practice/status/read-progress.ts");
      return await readProgress(ctx, await readStatus(ctx));
    }),
    history: checked(z.void(), async () => {
      const { installedSpecs } =
        await import("../../../graders/practice/record/installed-specs.ts");
      const { all } = readRecords(ctx);
      return kataHistories(all, await installedSpecs(ctx, all));
    }),
  };
}
