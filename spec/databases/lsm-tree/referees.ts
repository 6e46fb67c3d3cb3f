/** Judges the I/O that each call of `lsm-tree` does. */
import { equal, holds, perform, type Step, stringify, within } from "kata/harness";
import type * as Stub from "../../../katas/databases/lsm-tree/stub.ts";
import type { Setup } from "./inputs.ts";
import { NaiveTree } from "./model.ts";
import type { RunEvent } from "./runs.ts";

/** What one call did to the run store, and the runs after it. */
export interface Io {
  readonly events: readonly RunEvent[];
  readonly stored: readonly (readonly Stub.Entry[])[];
}

export const log = (value: number, base: number): number =>
  Math.log(Math.max(1, value)) / Math.log(base);

export function runLifecycle(setup: Setup): (step: Step, io: Io) => void {
  const model = new NaiveTree(setup);
  return (step, { events, stored }) => {
    if (step.method === "get" || step.method === "range") return;
    const [flushes, unflushed] = [model.flushes, new Set(model.memtable)];
    perform(model as never, step);
    if (model.flushes === flushes && step.method !== "compact") {
      equal(events.length, 0, "calls on the run store, although nothing is flushed");
      return;
    }
    const isCurrent = ({ key, value }: Stub.Entry): boolean =>
      model.live.get(key) === value && !unflushed.has(key) && !model.memtable.has(key);
    const mostRuns = Math.floor(setup.fanout * (2 + log(model.flushes, setup.fanout)) + 1e-9);
    for (const event of events) {
      if (event.call === "create") within(event.runs, 0, mostRuns, "runs");
      if (event.call !== "remove") continue;
      const kept = new Set(event.others.flatMap((run) => run.map(({ key }) => key)));
      const lost = event.entries.find((entry) => isCurrent(entry) && !kept.has(entry.key));
      if (lost === undefined) continue;
      const expected = `another run has ${stringify(lost.key)}`;
      holds(false, `remove(${event.run})`, expected, "none has");
    }
    for (const key of unflushed) {
      const value = model.live.get(key);
      if (value === undefined) continue;
      const isStored = stored.some((run) =>
        run.some((entry) => entry.key === key && entry.value === value),
      );
      holds(isStored, "the flush", `a run has the value of ${stringify(key)}`, "none has");
    }
    if (step.method !== "compact") return;
    const live = model.range().map(([key, value]) => ({ key, value }));
    equal(stored, live.length > 0 ? [live] : [], "the runs");
  };
}

export function readCost(setup: Setup): (step: Step, io: Io) => void {
  const model = new NaiveTree(setup);
  return (step, { events }) => {
    const answer = perform(model as never, step);
    if (step.method !== "get" && step.method !== "range") return;
    const allowed = step.method === "get" ? "find" : "scan";
    const asked = new Set<number>();
    for (const event of events) {
      equal(event.call, allowed, "the call on the run store");
      if (event.call === "create") continue;
      holds(!asked.has(event.run), `run ${event.run}`, "is asked once", "was asked again");
      asked.add(event.run);
    }
    const [key = ""] = step.args as [string?];
    if (step.method === "range") {
      const end = model.range(key)[(answer as unknown[]).length]?.[0];
      for (const { run, read } of events.filter((event) => event.call === "scan")) {
        const extra = read.filter((one) => one < key || (end !== undefined && one > end));
        within(extra.length, 0, 2, `entries read needlessly from run ${run}`);
      }
    } else if (model.memtable.has(key)) {
      equal(events.length, 0, "calls for a key in the memtable");
    } else {
      const hit = events.findIndex((event) => event.call === "find" && event.found);
      if (answer !== undefined) holds(hit >= 0, "the value", "comes from find", "did not");
      if (hit >= 0) equal(events.length - hit - 1, 0, "calls after the key was found");
    }
  };
}
