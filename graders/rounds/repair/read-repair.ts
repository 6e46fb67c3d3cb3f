import { z } from "zod";
import { instantOf } from "../../model/instant.ts";
import { type Repair, readRepairState } from "./repair-folder.ts";

const code = z.string().min(1);
const StoredRepair = z.object({
  source: code,
  mistakes: z
    .array(z.object({ id: z.string(), bug: z.string(), breaks: z.array(z.string()), fixed: code }))
    .min(1),
  startedAt: z.string().refine(instantOf),
  seed: z.int(),
  blind: z.boolean(),
});

/** The repair in progress for a kata, if any. @throws KataError `state-damaged` */
export function readRepair(workspace: string, slug: string): Repair | undefined {
  return readRepairState(workspace, slug, StoredRepair);
}
