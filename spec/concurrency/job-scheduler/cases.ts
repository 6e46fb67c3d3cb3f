/** Worked cases for `job-scheduler`: sizes and values that its generators do not reach. */
import { awkward, equal, neighbors, stringify, upTo, type WorkedCases } from "kata/harness";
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

export function crowdCases({ JobScheduler }: Pick<typeof Stub, "JobScheduler">): WorkedCases {
  const open = (): Stub.JobScheduler =>
    new JobScheduler({ clock: new VirtualClock(), leaseMs: 10, retryMs: 0, maxAttempts: 1 });
  return {
    "70,000 jobs are due at once": () => {
      const jobs = open();
      for (const i of upTo(awkward.PAST_CAPS.entries)) jobs.add(`job-${i}`, 0);
      for (const i of upTo(100))
        equal(jobs.poll()?.jobId, `job-${i}`, "the job that is leased next");
      equal(jobs.cancel("job-69999"), true, "cancel of the last job");
    },
    "one job is added, leased and canceled 66,000 times": () => {
      const jobs = open();
      const tokens = new Set<string | undefined>();
      for (const _ of upTo(66_000)) {
        jobs.add("a", 0);
        tokens.add(jobs.poll()?.token);
        jobs.cancel("a");
      }
      equal(tokens.size, 66_000, "the number of different tokens");
    },
  };
}

export function oddNameCases({ JobScheduler }: Pick<typeof Stub, "JobScheduler">): WorkedCases {
  return {
    "jobs with empty, long or similar IDs are added, and then leased": () => {
      const clock = new VirtualClock();
      const jobs = new JobScheduler({ clock, leaseMs: 10, retryMs: 0, maxAttempts: 1 });
      const ids = [
        "",
        "__proto__",
        "a:é",
        "a:e\u0301",
        ...neighbors("a:é"),
        ...awkward.longKeys(4_201),
      ];
      for (const id of ids) equal(jobs.add(id, 0), true, `add(${stringify(id)}, 0)`);
      for (const id of ids) {
        const lease = jobs.poll();
        equal(lease?.jobId, id, "the job that is leased next");
        equal(jobs.complete(lease!.token), true, `complete of ${stringify(id)}`);
      }
    },
    "the only lease is renewed with tokens that are one edit away from its own": () => {
      const clock = new VirtualClock();
      const jobs = new JobScheduler({ clock, leaseMs: 10, retryMs: 0, maxAttempts: 1 });
      jobs.add("a", 0);
      const token = String(jobs.poll()?.token);
      for (const other of [...neighbors(token), "__proto__", "constructor"]) {
        const what = `heartbeat(${stringify(other)}), where the token is ${stringify(token)}`;
        equal(jobs.heartbeat(other), false, what);
      }
    },
  };
}
