/** Turns the steps of a timeline into calls on a bulkhead, with tasks and signals. */
import type { Timeline } from "kata/harness/async";
import type * as Stub from "../../../katas/resilience/bulkhead/stub.ts";
import type { Setup, TaskKind } from "./inputs.ts";

const VALUE = {};

export function openBulkhead(it: typeof Stub, setup: Setup, t: Timeline): object {
  const { scheduler } = t;
  const bulkhead = new it.Bulkhead({ ...setup, scheduler });
  const task = t.port("task", { isOrdered: true });
  t.watch("running", () => bulkhead.running);
  t.watch("queued", () => bulkhead.queued);

  let [callCount, latest] = [0, { id: "", order: 0 }];
  /** Tasks that end at once never reach the port, so their order is checked here. */
  const inTurn = (id: string, start: () => unknown): (() => unknown) => {
    const order = (callCount += 1);
    return () => {
      const isOvertaken = setup.maxConcurrent === 1 && order < latest.order;
      if (isOvertaken)
        t.log(`the task of "${id}" starts after that of "${latest.id}", a later call`);
      latest = { id, order };
      return start();
    };
  };

  const run = (id: string, signal?: string): Promise<unknown> =>
    bulkhead.run(
      inTurn(id, () => task(id)),
      signal === undefined ? undefined : t.signal(signal),
    );

  const tasks: Record<TaskKind, (id: string) => unknown> = {
    throws: (id) => {
      // Not an Error: a task can throw anything.
      throw `${id} failed` as unknown as Error;
    },
    returns: () => VALUE,
    "returns a thenable": (id) => {
      const promise = task(id);
      // oxlint-disable-next-line unicorn/no-thenable -- rule 2 allows one
      return { then: (...args: []) => void promise.then(...args) };
    },
    "calls run": (id) => {
      const promise = task(id);
      const log = (verb: string) => () => t.log(`the inner run("${id}'") ${verb}`);
      run(`${id}'`).then(log("resolves"), log("rejects"));
      return promise;
    },
  };

  return {
    run,
    runTaskThat: (kind: TaskKind, id: string) =>
      bulkhead
        .run(inTurn(id, () => tasks[kind](id)))
        .then((got) => (got === VALUE ? "the very value" : got)),
    fillAnotherBulkhead: () => {
      const other = new it.Bulkhead({ ...setup, scheduler });
      for (const id of ["X", "Y"]) void other.run(() => task(id));
    },
  };
}
