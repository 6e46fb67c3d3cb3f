/** Judges `cache-admission` by the rules in katas/caching/cache-admission/README.md. */
import fc from "fast-check";
import { awkward, call, defineSpec, equal, within } from "kata/harness";
import type * as Stub from "../../../katas/caching/cache-admission/stub.ts";
import { bestHits, diskOf, disks, judge, traps } from "./disks.ts";
import { GuardedCache } from "./guarded-cache.ts";

defineSpec<typeof Stub>("cache-admission", ({ AdmissionPolicy, planFill, greedyFill }, check) => {
  check.property(
    "popular-wins",
    {
      claim: "a candidate gets in only with more requests than the victim",
      rule: 1,
      points: 20,
      runs: 60,
    },
    fc.record({
      capacity: awkward.count(100, 10_000),
      requests: awkward.similarKeys().chain((keys) =>
        fc.shuffledSubarray(
          keys.flatMap((key) => Array<string>(10).fill(key)),
          { minLength: 1 },
        ),
      ),
    }),
    ({ capacity, requests }) => {
      const policy = new AdmissionPolicy(capacity);
      const counts = new Map(requests.map((key) => [key, 0]));
      for (const key of requests) {
        policy.record(key);
        counts.set(key, counts.get(key)! + 1);
        for (const [candidate, wanted] of counts) {
          for (const [victim, held] of counts) {
            if (candidate === victim) continue;
            equal(
              policy.admits(candidate, victim),
              wanted > held,
              `admits("${candidate}", "${victim}") after ${wanted} and ${held} requests for them`,
            );
          }
        }
      }
    },
  );

  check.vector(
    "survives-scans",
    { claim: "keys that never return do not push out the hot ones", rule: 2, points: 20 },
    [
      { capacity: 100, scannedPerHot: 2 },
      { capacity: 257, scannedPerHot: 1 },
      { capacity: 1_103, scannedPerHot: 2 },
    ],
    ({ capacity, scannedPerHot }) => {
      const cache = new GuardedCache(new AdmissionPolicy(capacity), capacity);
      // The scan comes first, so that hot keys have to win their places.
      cache.fill();
      cache.play("item", scannedPerHot, 50 * capacity);
      within(
        cache.play("item", scannedPerHot, 20 * capacity),
        70,
        100,
        "the hit rate of hot keys, in percent",
      );
    },
  );

  check.vector(
    "popularity-fades",
    { claim: "new hot keys take the places of the old ones", rule: [2, 3], points: 23 },
    [
      { capacity: 100, oldRequests: 70_000, scannedPerHot: 0 },
      { capacity: 131, oldRequests: 20_011, scannedPerHot: 2 },
    ],
    ({ capacity, oldRequests, scannedPerHot }) => {
      const cache = new GuardedCache(new AdmissionPolicy(capacity), capacity);
      cache.play("monday", scannedPerHot, oldRequests);
      for (const day of ["tuesday", "wednesday"]) {
        cache.play(day, scannedPerHot, 50 * capacity);
        within(
          cache.play(day, scannedPerHot, 20 * capacity),
          70,
          100,
          `the hit rate of the hot keys "${day}/…", in percent`,
        );
      }
    },
  );

  check.vector(
    "no-amnesia",
    {
      claim: "a key with nine of ten requests always beats one with a single request",
      rule: 4,
      points: 12,
    },
    [
      { capacity: 101, requests: 6_000 },
      { capacity: 10_000, requests: 75_000 },
    ],
    ({ capacity, requests }) => {
      const policy = new AdmissionPolicy(capacity);
      for (let n = 1; n <= requests; n += 1) {
        const rare = `page/${Math.floor(n / 10)}`;
        policy.record(n % 10 === 0 ? rare : "lamp");
        if (n >= 10)
          equal(policy.admits("lamp", rare), true, `admits("lamp", "${rare}") after ${n} requests`);
      }
    },
  );

  check.property(
    "exact-plan",
    {
      claim: "planFill fits, and no subset that fits has more hits",
      replaces: "best-plan",
      rule: [6, 7],
      points: 7,
      runs: 200,
      once: traps,
    },
    disks,
    (disk) => judge(planFill, disk, bestHits(disk), bestHits(disk)),
  );

  check.property(
    "greedy-within-one",
    {
      claim: "greedyFill fits, and loses at most the hits of one title",
      replaces: "within-one-title",
      rule: [6, 8],
      points: 7,
      once: traps,
    },
    disks,
    (disk) => {
      const fitting = disk.titles.filter(({ sizeGb }) => sizeGb <= disk.capacityGb);
      judge(
        greedyFill,
        disk,
        bestHits(disk) - Math.max(0, ...fitting.map(({ hits }) => hits)),
        bestHits(disk),
      );
    },
  );

  check.property(
    "greedy-half",
    {
      claim: "greedyFill fits, and gets half the hits of the best plan",
      replaces: "at-least-half",
      rule: [6, 9],
      points: 4,
      once: traps,
    },
    disks,
    (disk) => judge(greedyFill, disk, Math.ceil(bestHits(disk) / 2), bestHits(disk)),
  );

  check.vector(
    "large-plans",
    {
      claim: "of many equally large titles with 1, 2, 3, … hits, the best are taken",
      replaces: "large-catalogs",
      rule: [7, 8, 10],
      points: 3,
    },
    [
      { isExact: true, titles: 300, sizeGb: 3, roomFor: 280 },
      { isExact: false, titles: 10_000, sizeGb: 2 ** 26, roomFor: 7_500 },
    ],
    ({ isExact, titles, sizeGb, roomFor }) => {
      const disk = diskOf(
        roomFor * sizeGb,
        Array.from({ length: titles }, (_, i) => [sizeGb, i + 1]),
      );
      const best = (roomFor * (2 * titles - roomFor + 1)) / 2;
      judge(isExact ? planFill : greedyFill, disk, isExact ? best : best - titles, best);
    },
  );

  const good = { id: "a", sizeGb: 1, hits: 1 };
  check.refuses(
    "bad-plan-input",
    {
      claim: "a bad number or a repeated ID is a RangeError",
      replaces: "bad-input",
      rule: 11,
      points: 2,
      polish: true,
    },
    {
      given: () => ({ planFill, greedyFill }),
      RangeError: (["planFill", "greedyFill"] as const).flatMap((name) => [
        ...[-1, 0.5].map((capacityGb) => call(name, [], capacityGb)),
        ...[{ sizeGb: 0 }, { sizeGb: 1.5 }, { hits: -1 }, { hits: Number.NaN }].map((bad) =>
          call(name, [{ ...good, ...bad }], 5),
        ),
        call(name, [good, good], 5),
      ]),
    },
  );

  check.property(
    "titles-unchanged",
    {
      claim: "the caller's titles stay as they were",
      replaces: "titles-untouched",
      rule: 12,
      points: 2,
      runs: 30,
      polish: true,
    },
    disks,
    ({ titles, capacityGb }) => {
      const given = titles.map((title) => ({ ...title }));
      planFill(given, capacityGb);
      greedyFill(given, capacityGb);
      equal(given, titles, "the titles after both calls");
    },
  );
});
