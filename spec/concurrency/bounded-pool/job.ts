/**
 * Plays one call of `mapLimit`, ends its tasks one at a time, and shows each moment to a law.
 * It does not use `timelines`: there is only one call, and its tasks also return plain values or
 * reject with `undefined`, which a port cannot do.
 */
import { drainMicrotasks, fail, stringify } from "kata/harness";
import { type Call, play } from "kata/harness/async";
import type * as Stub from "../../../katas/concurrency/bounded-pool/stub.ts";

export interface Job {
  readonly limit: number;
  readonly source: "generator" | "array" | "generator that throws at its end";
  readonly tasks: readonly string[];
  readonly order: readonly number[];
}
export interface Progress {
  pulled: number;
  peak: number;
  isClosed: boolean;
  readonly started: [item: unknown, index: number][];
  readonly running: { name: string; end: () => void }[];
  readonly errors: unknown[];
  /** At the end of the step with the first failure. Within that step, designs may differ. */
  atFailure?: { pulled: number; started: number; errors: unknown[] };
}
export type Law = (job: Job, progress: Progress, call: Call) => void;

/** The first item and the first result are falsy. */
export const itemAt = (index: number): string | undefined =>
  index === 0 ? undefined : `item ${index}`;
export const resultAt = (index: number): number => index * 10;

export async function playJob(mapLimit: typeof Stub.mapLimit, job: Job, law: Law): Promise<void> {
  await play(async ({ calls, story }) => {
    const now: Progress = {
      pulled: 0,
      peak: 0,
      isClosed: false,
      started: [],
      running: [],
      errors: [],
    };
    const events = [`mapLimit(items, ${job.limit}, task)`];
    const failure = (name: string, how: string): unknown => {
      events.push(`${name} ${how}`);
      now.errors.push(how.endsWith("undefined") ? undefined : `error of ${name}`);
      return now.errors.at(-1);
    };
    function* generate(): Generator<string | undefined> {
      try {
        while (now.pulled < job.tasks.length) yield itemAt(now.pulled++);
        if (job.source !== "generator") throw failure("the source", "throws");
      } finally {
        now.isClosed = true;
      }
    }
    const task = (item: unknown, index: number): number | Promise<number> => {
      const place = now.started.push([item, index]) - 1;
      const [name, how = "returns"] = [`task ${place}`, job.tasks[place]];
      if (how === "throws") throw failure(name, how);
      events.push(`${name} ${how === "returns" ? how : "starts"}`);
      if (how === "returns") return resultAt(place);
      return new Promise((resolve, reject) => {
        const end = (): void => {
          if (how !== "resolves") return reject(failure(name, how));
          events.push(`${name} resolves`);
          resolve(resultAt(place));
        };
        now.peak = Math.max(now.peak, now.running.push({ name, end }));
      });
    };

    const items = job.source === "array" ? job.tasks.map((_, i) => itemAt(i)) : generate();
    void calls
      .start("mapLimit", () => mapLimit(items, job.limit, task))
      .then(({ state, error }) =>
        events.push(
          state === "threw" ? `mapLimit rejects with ${stringify(error)}` : "mapLimit resolves",
        ),
      );
    for (let step = 0; ; step += 1) {
      await drainMicrotasks();
      const [cause, ...effects] = events.splice(0);
      const shown = effects.slice(0, 8).join(", ") + (effects.length > 8 ? ", …" : "");
      story.push(`${cause} -> ${shown || "nothing starts"}`);
      if (now.errors.length > 0)
        now.atFailure ??= {
          pulled: now.pulled,
          started: now.started.length,
          errors: [...now.errors],
        };
      const call = calls.all[0]!;
      if (call.state === "threw" && now.errors.length === 0)
        fail("mapLimit, when nothing has failed", "does not reject", String(call.error));
      law(job, now, call);
      if (now.running.length === 0) return;
      now.running.splice((job.order[step] ?? 0) % now.running.length, 1)[0]!.end();
    }
  });
}
