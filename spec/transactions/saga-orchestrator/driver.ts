/**
 * Runs a scenario's sagas to their end, through every crash and log error.
 * It does not use `timelines`: the next calls depend on what a crash left in the log, and go on until
 * the sagas are closed. A timeline would also answer the calls of a stuck saga in the end.
 */
import { equal, holds, stringify } from "kata/harness";
import type { Call, Stage } from "kata/harness/async";
import type * as Stub from "../../../katas/transactions/saga-orchestrator/stub.ts";
import type { Scenario } from "./scenario.ts";
import { World } from "./world.ts";

type Watch = { readonly hasSettled: boolean };

export async function drive(
  subject: typeof Stub,
  scenario: Scenario,
  stage: Stage,
): Promise<World> {
  const world = new World(subject, scenario, stage);
  const { log, sagas } = world;
  const results = new Map<string, unknown>();
  const times = scenario.caller === "calls everything twice" ? 2 : 1;
  let process = world.boot();

  /** Makes a call, and judges how it ends. The result tells whether it has. */
  const start = (label: string, call: () => Promise<unknown>, judge: (it: Call) => void): Watch => {
    const watch = { hasSettled: false };
    world.tell(`${label} is called`);
    void stage.calls.start(label, call).then((ending) => {
      const { state, error, value } = ending;
      watch.hasSettled = true;
      world.tell(`${label} -> ${state === "threw" ? String(error) : stringify(value)}`);
      try {
        if (state === "threw" && error !== world.logError) throw error;
        judge(ending);
      } catch (broken) {
        world.broken ??= { error: broken };
      }
    });
    return watch;
  };
  const run = (id: string): Watch => {
    const [saga, label] = [sagas.get(id)!, `run(${JSON.stringify(id)})`];
    const input = log.lengthOf(id) > 0 ? "another input" : saga.services.input;
    const judge = ({ state, value, settledMs }: Call): void => {
      equal(state === "threw", saga.isStopped, `whether ${label} rejects with the log's error`);
      if (state === "threw") return;
      holds(log.isClosed(id), `the log when ${id} resolves`, "closed", "not closed");
      saga.services.judge(value as Stub.SagaResult);
      if (results.has(id)) equal(value, results.get(id), "the result of a repeated run");
      else saga.calls.push(`the end at ${settledMs} ms`);
      results.set(id, value);
    };
    return start(label, () => process.orchestrator.run(id, input), judge);
  };
  const recover = (): Watch => {
    const ids = log.open();
    const judge = ({ state }: Call): void => {
      const hasStopped = ids.some((id) => sagas.get(id)!.isStopped);
      equal(state === "threw", hasStopped, "whether recover rejects with the log's error");
      const open = ids.filter((id) => !log.isClosed(id));
      if (!hasStopped) equal(open, [], "open sagas when recover resolves");
    };
    return start("recover()", () => process.orchestrator.recover(), judge);
  };

  // After two clean rounds, every result has also been read back from the log.
  for (let cleanRounds = 0; cleanRounds < 2;) {
    const isRecovery = !process.isAlive;
    if (isRecovery || cleanRounds === 1) process = world.boot();
    for (const saga of sagas.values()) saga.isStopped = false;
    const known = scenario.sagas.filter((id) => log.lengthOf(id) > 0);
    const ids = isRecovery ? known : scenario.sagas;
    const live = ids.filter((id) => id !== scenario.stuck);
    const watched: Watch[] = [];
    if (isRecovery) {
      const recovery = recover();
      if (!known.includes(scenario.stuck!)) watched.push(recovery);
    } else if (scenario.stuck !== undefined && !known.includes(scenario.stuck)) run(scenario.stuck);
    for (let i = isRecovery ? 1 : 0; i < times; i += 1) watched.push(...live.map(run));
    await stage.idle();
    if (world.broken) throw world.broken.error;
    const isClean = process.isAlive && ![...sagas.values()].some(({ isStopped }) => isStopped);
    cleanRounds = isClean && !isRecovery ? cleanRounds + 1 : 0;
    if (!process.isAlive) continue;
    const open = live.filter((id) => !log.isClosed(id) && !sagas.get(id)!.isStopped);
    equal(open, [], "sagas that are not closed when nothing more can happen");
    const areSettled = watched.every(({ hasSettled }) => hasSettled);
    holds(areSettled, "calls when nothing more can happen", "all have settled", "one is pending");
  }
  return world;
}
