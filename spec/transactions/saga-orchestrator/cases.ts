/** Worked cases of `saga-orchestrator`, for what its generators cannot reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { play } from "kata/harness/async";
import type * as Stub from "../../../katas/transactions/saga-orchestrator/stub.ts";
import { MemoryLog } from "./memory-log.ts";

/** A saga of one step with one attempt, on an empty log. */
function withStep(
  scheduler: Stub.Scheduler,
  action: Stub.Step["action"],
  compensate: Stub.Step["compensate"],
): Stub.SagaOptions {
  const records = new MemoryLog();
  const log: Stub.SagaLog = {
    append: async (id, record) => records.append(id, JSON.stringify(record)),
    read: async (id) => records.read(id),
    open: async () => records.open(),
  };
  return {
    steps: [{ name: "charge", action, compensate }],
    log,
    scheduler,
    maxAttempts: 1,
    backoffMs: 1,
  };
}

export function recoveryCases(subject: typeof Stub): WorkedCases {
  return {
    "recover waits for order-1, a log error leaves order-2 open, and recover is called again":
      async () => {
        await play(
          async ({ scheduler }) => {
            const hang = (): Promise<never> => new Promise(() => {});
            const crashed = withStep(scheduler, hang, hang);
            void new subject.SagaOrchestrator(crashed).run("order-1", null);
            await scheduler.advance(1);
            let failsNext = true;
            const append: Stub.SagaLog["append"] = async (id, record) => {
              await crashed.log.append(id, record);
              if (id !== "order-2" || !failsNext) return;
              failsNext = false;
              throw new Error("the log is unreachable");
            };
            const wait = (): Promise<void> =>
              new Promise((resolve) => scheduler.after(10, resolve));
            const { steps } = withStep(scheduler, () => wait().then(() => null), wait);
            const log = { ...crashed.log, append };
            const successor = new subject.SagaOrchestrator({ ...crashed, steps, log });
            successor.recover().catch(() => {});
            await scheduler.advance(1);
            successor.run("order-2", null).catch(() => {});
            await scheduler.advance(1);
            successor.recover().catch(() => {});
            await scheduler.advance(100);
            equal(await log.open(), [], "the sagas that are still open");
          },
          { picks: [] },
        );
      },
    "1,100 sagas hang in their action, and a successor calls recover twice": async () => {
      await play(
        async ({ scheduler }) => {
          const keys = new Set<string>();
          const hang = (_input: unknown, _output: unknown, key: string): Promise<never> =>
            new Promise(() => void keys.add(key));
          const options = withStep(scheduler, hang, hang);
          const first = new subject.SagaOrchestrator(options);
          for (const i of upTo(1_100)) void first.run(`order-${i}`, null);
          await scheduler.advance(1);
          keys.clear();
          const successor = new subject.SagaOrchestrator(options);
          let settled = 0;
          const count = (): void => void (settled += 1);
          for (const recovery of [successor.recover(), successor.recover()])
            recovery.then(count, count);
          await scheduler.advance(1);
          equal(keys.size, 1_100, "the number of sagas that were resumed");
          equal(settled, 0, "the calls of recover that have settled");
        },
        { picks: [] },
      );
    },
  };
}

export function errorCases(subject: typeof Stub): WorkedCases {
  return {
    "an action fails with a subclass of DefiniteFailure, an Error that was only caused by one, or a built-in error":
      async () => {
        await play(
          async ({ scheduler }) => {
            class SoldOut extends subject.DefiniteFailure {}
            const cause: unknown = Reflect.construct(Error, ["sold out"], SoldOut);
            const builtIn = [new TypeError("fetch failed"), new RangeError("bad reply")];
            for (const error of [cause, new Error("half done", { cause }), ...builtIn]) {
              let undos = 0;
              const options = withStep(
                scheduler,
                () => Promise.reject(error),
                async () => void (undos += 1),
              );
              void new subject.SagaOrchestrator(options).run("order-1", null);
              await scheduler.advance(1);
              equal(undos, error === cause ? 0 : 1, `the compensations after ${String(error)}`);
            }
          },
          { picks: [] },
        );
      },
  };
}

export function joinCases(subject: typeof Stub): WorkedCases {
  return {
    "one saga fails, and then another is run twice at once": async () => {
      await play(
        async ({ scheduler }) => {
          let actions = 0;
          const options = withStep(
            scheduler,
            async () => {
              actions += 1;
              throw new Error("timeout");
            },
            async () => {},
          );
          const orchestrator = new subject.SagaOrchestrator(options);
          for (const ids of [["order-1"], ["order-2", "order-2"]]) {
            for (const id of ids) void orchestrator.run(id, null);
            await scheduler.advance(1);
          }
          equal(actions, 2, "the number of actions, with maxAttempts 1");
        },
        { picks: [] },
      );
    },
  };
}
