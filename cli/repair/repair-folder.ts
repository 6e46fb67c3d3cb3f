import { dirname, join } from "node:path";
import { KataError, type Planted, nameOf } from "../../graders/index.ts";
import type { Attempt } from "../workspace/locate-attempt.ts";
import { type Schema, readState } from "../workspace/state-file.ts";
import { STATE } from "../workspace/workspace.ts";

/** Where repairs are kept, below the workspace. */
export const REPAIRS = "repairs";

/** A repair that is under way. It keeps its own mistakes, so that an update of kata changes nothing. */
export interface Repair extends Planted {
  readonly startedAt: string;
  readonly seed: number;
  readonly blind: boolean;
}

export function repairFile(workspace: string, slug: string): string {
  return join(workspace, REPAIRS, slug, `${nameOf(slug)}.ts`);
}

export function repairStateFile(workspace: string, slug: string): string {
  return join(workspace, STATE, REPAIRS, `${slug}.json`);
}

/** What a schema takes from the state of a repair. @throws KataError `state-damaged` */
export function readRepairState<State>(
  workspace: string,
  slug: string,
  schema: Schema<State>,
): State | undefined {
  const next = `Restore it, or start another repair, which backs up this one: kata repair ${slug} --seed 1`;
  return readState(repairStateFile(workspace, slug), schema, next);
}

/** Checked by hand, so that `kata test` loads no zod. */
const IS_BLIND: Schema<boolean> = { parse: (json) => (json as Repair).blind };

/**
 * A repaired solution of ours is no pass, and a blind repair is done by reading alone.
 * @throws KataError `in-repair`, `state-damaged`
 */
export function refuseInRepair(
  { workspace, slug, file }: Attempt,
  command: "grade" | "watch" | "test" | "debug",
): void {
  if (dirname(file) !== dirname(repairFile(workspace, slug))) return;
  const isGrade = command === "grade" || command === "watch";
  if (readRepairState(workspace, slug, IS_BLIND) === true) {
    throw new KataError("in-repair", { slug, command, what: "a blind repair", next: " --done" });
  }
  if (isGrade) throw new KataError("in-repair", { slug, command, what: "a repair", next: "" });
}
