/** Properties of `key-generation-service`. Rule numbers refer to its README.md. */
import { call, construct, defineSpec, equal, notIntegersIn, withSteps } from "kata/harness";
import { asyncSystem } from "kata/harness/async";
import type * as Stub from "../../../katas/case-studies/key-generation-service/stub.ts";
import { conflictCases, rangeCases, exhaustionCases } from "./cases.ts";
import * as inputs from "./inputs.ts";
import { MemoryStore } from "./memory-store.ts";
import { NaiveClient } from "./model.ts";
import { dense, disjoint, noOwnErrors, passesErrorsOn } from "./referees.ts";
import { openClient, openServices } from "./systems.ts";

defineSpec<typeof Stub>("key-generation-service", (subject, check) => {
  const { KeyClient, KeyService, KeysExhaustedError } = subject;
  const services = asyncSystem({ KeyService }, openServices);
  const likeNaive = asyncSystem({ KeyClient }, openClient).against({ KeyClient: NaiveClient });
  const create = (store = new MemoryStore()): Stub.KeyService =>
    new KeyService({ store, keyLength: 6 });

  check.timeline(
    "never-twice",
    { claim: "no number is in two ranges, whatever fails", rule: [1, 4], points: 25, runs: 50 },
    inputs.crashing,
    services.refereedBy(disjoint, noOwnErrors),
  );

  check.timeline(
    "dense-without-faults",
    {
      claim: "without faults, there are no gaps",
      rule: [2, 3],
      points: 10,
      runs: 20,
      cases: conflictCases({ KeyService }),
    },
    inputs.healthy,
    services.refereedBy(dense),
  );

  check.vector(
    "heavy-load",
    { claim: "calls succeed after many conflicts, and past 2^32", rule: [1, 2, 3], points: 5 },
    [
      { instances: 120, callsEach: 1 },
      { instances: 1, callsEach: 4_400 },
    ],
    async ({ instances, callsEach }) => {
      const [store, firsts]: [MemoryStore, bigint[]] = [new MemoryStore(), []];
      const work = async (service: Stub.KeyService): Promise<void> => {
        for (let i = 0; i < callsEach; i += 1) firsts.push((await service.allocate(1e6)).first);
      };
      await Promise.all(Array.from({ length: instances }, () => work(create(store))));
      for (const [i, first] of firsts.toSorted((a, b) => Number(a - b)).entries()) {
        equal(first, BigInt(i * 1e6), `the start of range ${i + 1} of a million numbers, sorted`);
      }
    },
  );

  check.timeline(
    "store-errors",
    {
      claim: "a store error reaches the caller, and later calls work",
      rule: 4,
      points: 8,
      runs: 30,
    },
    inputs.failing,
    services.refereedBy(noOwnErrors, passesErrorsOn),
  );

  check.timeline(
    "exhaustion",
    { claim: "the last range is cut short, then calls are refused", rule: 5, points: 10, runs: 20 },
    inputs.scarce,
    services.refereedBy(dense),
  );

  check.timeline(
    "client-order",
    {
      claim: "calls get the numbers in order, each exactly once",
      rule: 6,
      points: 15,
      runs: 20,
      cases: rangeCases({ KeyClient }),
    },
    inputs.crowded,
    likeNaive,
  );

  check.timeline(
    "single-flight-prefetch",
    {
      claim: "one allocation at a time starts, at the low-water mark",
      rule: 7,
      points: 12,
      runs: 20,
    },
    inputs.steady,
    likeNaive,
  );

  check.timeline(
    "failure-isolation",
    {
      claim: "a failed allocation affects only the waiting calls",
      rule: 8,
      points: 10,
      runs: 20,
      cases: exhaustionCases({ KeyClient, KeysExhaustedError }),
    },
    inputs.client,
    likeNaive,
  );

  check.vector(
    "own-ranges",
    { claim: "a returned range never changes", rule: 9, points: 2, polish: true },
    [{ count: 3 }],
    async ({ count }) => {
      const service = create();
      const range = await service.allocate(count);
      await service.allocate(1);
      equal(
        [range.first, range.count],
        [0n, count],
        "[first, count] of a range, after the next call",
      );
    },
  );

  const client = {
    service: { allocate: () => create().allocate(1) },
    batchSize: 1,
    lowWater: 0,
    format: String,
  };
  check.rejects(
    "bad-input",
    { claim: "bad input is a RangeError and reserves nothing", rule: 9, points: 3, polish: true },
    {
      given: () => ({ KeyService, KeyClient }),
      RangeError: [
        ...notIntegersIn(1, 10).map((keyLength) =>
          construct("KeyService", { store: new MemoryStore(), keyLength }),
        ),
        ...notIntegersIn(1, 1e6).map((batchSize) =>
          construct("KeyClient", { ...client, batchSize }),
        ),
        ...notIntegersIn(0, 1e6).map((lowWater) => construct("KeyClient", { ...client, lowWater })),
      ],
    },
    {
      given: () => withSteps(create(), { taken: { count: 0n } }),
      // Only another allocation shows whether numbers were used up.
      unchanged: async (it) => ({ wasted: (await it.allocate(1)).first - it.taken.count++ }),
      RangeError: notIntegersIn(1, 1e6).map((count) => call("allocate", count)),
    },
  );
});
