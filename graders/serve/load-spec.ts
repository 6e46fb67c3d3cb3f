import { Check } from "../harness/check.ts";
import type { Act } from "../harness/system/acts/act.ts";
import type { System, Users } from "../harness/system/system.ts";
import type { Bundles } from "./bundle-code.ts";

/** A service whose methods are known only by name. */
export type AnyService = Record<string, (args: unknown) => Promise<unknown>>;

/** One act of a spec, with the system that it is played on. */
export interface ChosenAct {
  readonly id: string;
  readonly system: System<AnyService, Users>;
  readonly act: Act<AnyService, Users>;
}

/** The act with this ID, or else the first. Undefined if the spec has none. */
export async function loadAct(
  { spec }: Pick<Bundles, "spec">,
  id: string | undefined,
): Promise<ChosenAct | undefined> {
  await import(spec);
  const check = new Check();
  (globalThis as { kataSpec?: (subject: object, check: Check) => void }).kataSpec?.({}, check);
  const acts = check.runners.flatMap(({ declared, judge }) =>
    judge.kind === "act" ? ({ id: declared.id, ...judge.definition } as ChosenAct) : [],
  );
  return acts.find((act) => act.id === id) ?? acts[0];
}
