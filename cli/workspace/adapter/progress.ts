import { z } from "zod";
import { kataHistories, readRecords } from "../../../graders/records/index.ts";
import { readStatus } from "../../../graders/study/index.ts";
import type { ProgressApi } from "../api/progress.ts";
import { checked } from "./checked.ts";
import type { LocalContext } from "./local-context.ts";

export function localProgress(ctx: LocalContext): ProgressApi {
  return {
    overview: checked(z.void(), async () => {
      const { readProgress } = await import("../../../graders/study/status/read-progress.ts");
      return await readProgress(ctx, await readStatus(ctx));
    }),
    history: checked(z.void(), async () => {
      const { installedSpecs } =
        await import("../../../graders/records/history/installed-specs.ts");
      const { all } = readRecords(ctx);
      return kataHistories(all, await installedSpecs(ctx, all));
    }),
  };
}
