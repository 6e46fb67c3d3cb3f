/** The services that plans are made for, and the versions that are released to them. */
import type { Service } from "../../../katas/operations/canary-rollout/stub.ts";
import type { Story } from "./trials.ts";

export const SERVICES: Service[] = (
  [
    [600_000, 0.01, 3_000, 10, 60],
    [1_000, 0.02, 1_000, 60, 241],
    [10_000_000, 0.001, 1_000, 5, 20],
    [17_389, 0.0011, 250_007, 1, 107],
    [4_507, 0.0197, 9_973, 2, 23],
    [83_311, 0.0173, 1_013, 37, 149],
  ] as const
).map(([requestsPerMinute, errorRate, maxFailedRequests, slowFaultMinutes, deadlineMinutes]) => ({
  requestsPerMinute,
  errorRate,
  maxFailedRequests,
  slowFaultMinutes,
  deadlineMinutes,
}));

export function crashes({ maxFailedRequests, slowFaultMinutes }: Service): Story[] {
  return [1, slowFaultMinutes].map((fromMinute) => ({
    version: `that breaks in minute ${fromMinute}`,
    isBroken: (minute) => minute >= fromMinute,
    goal: `a rollback after at most ${maxFailedRequests} failed requests`,
    isMet: ({ shares, failed }) => shares.at(-1) === 0 && failed <= maxFailedRequests,
  }));
}

export function overloads(): Story[] {
  return [2, 3.1, 5.3, 25].map((fromPercent) => {
    const maxPercent = Math.min(5 * fromPercent, 50);
    return {
      version: `that breaks at ${fromPercent}% of the traffic`,
      isBroken: (_minute, percent) => percent >= fromPercent,
      goal: `a rollback from at most ${maxPercent}%`,
      isMet: ({ shares }) => shares.at(-1) === 0 && Math.max(...shares) <= maxPercent,
    };
  });
}

export function regressions({ deadlineMinutes }: Service): Story[] {
  return [
    {
      version: "with twice the usual errors",
      errorFactor: 2,
      goal: `a rollback by minute ${deadlineMinutes}`,
      isMet: ({ shares }) => shares.at(-1) === 0,
    },
  ];
}

export function goodVersions({ deadlineMinutes }: Service): Story[] {
  return [
    { version: "with 1.1 times the usual errors", errorFactor: 1.1 },
    {
      version: "that is fine, with a shared outage in minutes 2 to 15",
      isOutage: (minute: number) => minute >= 2 && minute <= 15,
    },
  ].map((story) => ({
    ...story,
    goal: `100% by minute ${deadlineMinutes}`,
    isMet: ({ shares }) => shares.at(-1) === 100,
  }));
}
