import type { Expectation } from "../../problem/scenario.ts";
import { callsOf } from "../scenarios/expectations.ts";
import type { ScenarioMachine } from "../scenarios/scenario-machine.ts";
import type { Scene } from "./scenes.ts";

/** The first step of a run that should have gone otherwise. */
export interface Mistake {
  readonly scene: Scene;
  /** The actor whose write it overwrote. */
  readonly overwrites?: string;
  /** Whether its call should have succeeded. Undefined if the mistake is not about that. */
  readonly shouldSucceed?: boolean;
}

export function mistakeIn(
  scenes: readonly Scene[],
  broken: Expectation,
  { schedule, plan }: ScenarioMachine,
): Mistake | undefined {
  const calls = callsOf(broken, schedule);
  const own = scenes.filter(({ event }) => calls.includes(event.process?.call ?? -1));
  const ofCall = (scene: Scene | undefined): Scene[] =>
    own.filter(({ event }) => event.process?.call === scene?.event.process?.call);
  if (broken.count === "lostPayments") {
    const steps = ofCall(own.find(({ event }) => event.ends === "refused and charged"));
    const scene = steps.findLast(
      ({ event: { result } }) =>
        result.kind === "provider" && /^(?:charge|capture)$/.test(result.action),
    );
    return scene && { scene };
  }
  if (!("above" in broken)) {
    const refused = own.find(({ event }) => event.ends?.startsWith("refused"));
    // A call that follows a refused one is left out, so that refusal may be the cause.
    const steps =
      ofCall(refused).length > 0
        ? ofCall(refused)
        : scenes.filter(({ event }) => event.ends?.startsWith("refused"));
    const scene =
      steps.findLast(({ event }) => event.stopsByDefault ?? event.result.kind === "check") ??
      steps.at(-1);
    return scene && { scene, shouldSucceed: true };
  }
  const winners = own.filter(({ event }) => event.ends === "succeeded").map(ofCall);
  // Callers may rightly change one row in turn, such as a counter, so the rows that they compete for come first.
  const isContested = ({ event: { instruction: it } }: Scene): boolean =>
    it?.op === "statement" &&
    plan.shown.some(({ table, isContested: is }) => is && table === it.statement.table);
  const overwrite =
    firstOverwrite(scenes.filter(isContested), winners.flat()) ??
    firstOverwrite(scenes, winners.flat());
  const last = winners.at(-1) ?? [];
  const scene = overwrite?.scene ?? last.find(({ changed }) => changed.length > 0) ?? last.at(-1);
  return scene && { ...overwrite, scene, shouldSucceed: false };
}

/** The first write by another actor to something that a winning call has written. */
function firstOverwrite(
  scenes: readonly Scene[],
  ofWinners: readonly Scene[],
): Pick<Mistake, "scene" | "overwrites"> | undefined {
  const writers = new Map<string, string>();
  for (const scene of scenes)
    for (const id of scene.changed) {
      const writer = writers.get(id);
      if (writer !== undefined && writer !== scene.actor && scene.before.has(id))
        return { scene, overwrites: writer };
      if (ofWinners.includes(scene)) writers.set(id, scene.actor);
    }
  return undefined;
}
