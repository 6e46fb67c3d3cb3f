import type { Expectation } from "../../problem/scenario.ts";
import { callsOf, isCounted } from "../scenarios/expectations.ts";
import type { ScenarioMachine } from "../scenarios/scenario-machine.ts";
import type { Blame } from "./print-condition.ts";
import type { Scene } from "./scenes.ts";

/** The first step of a run that should have gone otherwise. */
export interface Mistake extends Blame {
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
  const ofCall = (scene: Scene | undefined): Scene[] => {
    const call = scene?.event.process?.call;
    return scenes.filter((it) =>
      call === undefined ? it === scene : it.event.process?.call === call,
    );
  };
  if (broken.count === "lostPayments") {
    const steps = ofCall(own.find(({ event }) => event.ends === "refused and charged"));
    const scene = steps.findLast(
      ({ event: { result } }) =>
        result.kind === "provider" && /^(?:charge|capture)$/.test(result.action),
    );
    return scene && { scene };
  }
  if (broken.count === "keptUpdates") {
    const scene = ofCall(own.find(({ event }) => event.ends === "refused and stored")).findLast(
      ({ event: { instruction: it } }) => it?.op === "statement" && it.claim === "takes",
    );
    return scene && { scene };
  }
  if (broken.count === "droppedRecords") {
    const scene = own.find(({ event }) => event.dropsRecord);
    return scene && { scene };
  }
  const isUnrecorded = broken.count === "unrecordedEffects";
  if (!("above" in broken) || broken.count === "refusals" || isUnrecorded) {
    const refused = own.find(
      (it) =>
        it.event.ends?.startsWith("refused") &&
        (!isUnrecorded || ofCall(it).some(({ event }) => event.sent !== undefined)),
    );
    // A call that follows a refused one is left out, so that refusal may be the cause.
    const steps =
      ofCall(refused).length > 0
        ? ofCall(refused)
        : scenes.filter(({ event }) => event.ends?.startsWith("refused"));
    const scene =
      steps.findLast(({ event }) => event.stopsByDefault ?? event.result.kind === "check") ??
      steps.at(-1);
    if (scene !== undefined) return { scene, shouldSucceed: true };
    // Nobody was turned away, so a job or a timer has missed its work.
    const missed = scenes.findLast(
      ({ event: { result } }) => "rows" in result && result.rows === 0,
    );
    return missed && { scene: missed };
  }
  const wins = (scene: Scene): boolean => {
    const { ends, sent } = scene.event;
    return (
      (ends === "succeeded" && own.includes(scene)) ||
      (sent !== undefined && isCounted(broken, schedule, sent))
    );
  };
  const winners = scenes.filter(wins).map(ofCall);
  // Callers may rightly change one row in turn, such as a counter, so the rows that they compete for come first.
  const isContested = ({ event: { instruction: it } }: Scene): boolean =>
    it?.op === "statement" &&
    plan.shown.some(({ table, isContested: is }) => is && table === it.statement.table);
  const overwrite =
    firstOverwrite(scenes.filter(isContested), winners.flat()) ??
    firstOverwrite(scenes, winners.flat());
  // If two calls have handed out the work that is done twice, the second should have stored nothing.
  const senders = scenes
    .filter(
      (it) => it.event.sent !== undefined && it.event.process?.call !== undefined && !wins(it),
    )
    .map(ofCall)
    .filter((steps) => steps.some(({ changed }) => changed.length > 0));
  const isSentTwice = own.length === 0 && senders[0]?.[0] !== senders.at(-1)?.[0];
  const last = (isSentTwice ? senders : winners).at(-1) ?? [];
  const scene = overwrite?.scene ?? last.find(({ changed }) => changed.length > 0) ?? last.at(-1);
  return scene && { ...overwrite, scene, shouldSucceed: false };
}

/**
 * The first write that overwrites a winning call's. Another request of a later winner counts too, as when Ana's
 * purchase overwrites the hold of Ben, who then buys the seat as well.
 */
function firstOverwrite(
  scenes: readonly Scene[],
  ofWinners: readonly Scene[],
): Pick<Mistake, "scene" | "overwrites" | "contested"> | undefined {
  const winners = new Set(ofWinners.map(({ actor }) => actor));
  const lastWrites = new Map<string, Scene>();
  for (const scene of scenes)
    for (const id of scene.changed) {
      const last = lastWrites.get(id);
      lastWrites.set(id, scene);
      if (last === undefined || last.actor === scene.actor || !scene.before.has(id)) continue;
      const isOtherRequest = last.event.process?.program !== scene.event.process?.program;
      const takesFromWinner =
        isOtherRequest && ofWinners.includes(scene) && winners.has(last.actor);
      if (ofWinners.includes(last) || takesFromWinner)
        return { scene, overwrites: last.actor, contested: columnsUpdatedIn(last) };
    }
  return undefined;
}

function columnsUpdatedIn({ event: { instruction: it } }: Scene): string[] | undefined {
  if (it?.op !== "statement" || it.statement.effect !== "update") return undefined;
  return it.statement.set.map(({ column }) => column);
}
