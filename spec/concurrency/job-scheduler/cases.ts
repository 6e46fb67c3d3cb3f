/** Worked cases for `job-scheduler`: sizes and values that its generators do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/concurrency/job-scheduler/stub.ts";

export function expiryCases({ JobScheduler }: Pick<typeof Stub, "JobScheduler">): WorkedCases {
  return {
    "12,000 jobs are leased 1 ms apart, and all leases expire before the next call": () => {
      const clock = new VirtualClock();
      const jobs = new JobScheduler({ clock, leaseMs: 20_000, retryMs: 0, maxAttempts: 2 });
      let token = "";
      for (const i of upTo(12_000)) jobs.add(`job-${i}`, i);
      for (const i of upTo(12_000)) {
        clock.set(i);
        token = jobs.poll()?.token ?? "";
      }
      clock.set(40_000);
      equal(jobs.complete(token), false, "complete with the last token");
      for (const i of upTo(12_000))
        equal(jobs.poll()?.jobId, `job-${i}`, "the job that is retried next");
    },
  };
}
