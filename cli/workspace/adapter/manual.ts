import { z } from "zod";
import type { ManualApi } from "../api/manual.ts";
import { checked } from "./checked.ts";

export function localManual(): ManualApi {
  return {
    read: checked(z.object({ name: z.string() }), async ({ name }) =>
      (await import("./reading/read-manual.ts")).readManualPage(name),
    ),
  };
}
