import { setTimeout as sleep } from "node:timers/promises";
import type { Note } from "../fleet.ts";
import { failureOf } from "./server-failure.ts";

/** A lease reserves a task for one worker for this long. The worker renews it for as long as it lives. */
export const LEASE_MS = 1_000;
const RENEW_MS = 250;
export const REDELIVERY_MS = 500;
const POLL_MS = 25;

/** Work from PostgreSQL on which this process holds a lease. */
export interface Task {
  /** Calls the service. */
  run(): Promise<unknown>;
  renew(): Promise<unknown>;
  /** Lets any worker try again after a pause. */
  giveBack(): Promise<unknown>;
  /** Records that the work is done. */
  finish(): Promise<unknown>;
}

/** Takes tasks and runs up to `workers` at a time, for as long as the process lives. */
export async function workOnTasks(
  take: (count: number) => Promise<Task[]>,
  workers: number,
  note: Note,
): Promise<never> {
  const report = (error: unknown): void =>
    note(`Background work is waiting, because ${failureOf("postgres", error)}`);
  let running = 0;
  let onFree: (() => void) | undefined;
  for (;;) {
    try {
      for (const task of await take(workers - running)) {
        running += 1;
        void perform(task, report).then(() => {
          running -= 1;
          onFree?.();
        });
      }
      await new Promise<void>((resolve) => {
        onFree = resolve;
        if (running < workers) setTimeout(resolve, POLL_MS);
      });
    } catch (error) {
      report(error);
      await sleep(REDELIVERY_MS);
    }
  }
}

async function perform(task: Task, report: (error: unknown) => void): Promise<void> {
  const renewal = setInterval(() => void task.renew().catch(report), RENEW_MS);
  await task
    .run()
    .finally(() => clearInterval(renewal))
    .then(task.finish, task.giveBack)
    .catch(report);
}
