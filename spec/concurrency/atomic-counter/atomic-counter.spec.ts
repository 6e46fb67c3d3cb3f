/** Judges `atomic-counter` by the rules in katas/concurrency/atomic-counter/README.md. */
import {
  call,
  construct,
  defineSpec,
  equal,
  notIntegersIn,
  stringify,
  verbatim,
  within,
} from "kata/harness";
import { asyncSystem, play, timelines } from "kata/harness/async";
import type * as Stub from "../../../katas/concurrency/atomic-counter/stub.ts";
import { raceCases, errorCases, overlapCases } from "./cases.ts";
import { oneAfterAnother, openServers, SERVERS, type Setup } from "./race.ts";
import { type Around, storeOn } from "./stores.ts";

const amount = [1, 2, -1, 0, 2 ** 32];
const adds = timelines<Setup>({
  setup: { stored: [null, 0, 1, -2] },
  writes: { add: [8, SERVERS, amount] },
  ports: { store: { rejects: false, answersLate: true } },
}).withoutSweep();
const takes = adds.with({
  writes: { takeIfBelow: [6, SERVERS, [1, 2, 3, 0, -1]], add: [2, SERVERS, amount] },
});
const methods = ["add", "takeIfBelow"] as const;

defineSpec<typeof Stub>("atomic-counter", ({ AtomicCounter, ContentionError }, check) => {
  const servers = asyncSystem({ AtomicCounter, ContentionError }, openServers);
  const open = (values: Map<string, number>, around?: Around, maxAttempts = 5) =>
    new AtomicCounter({ store: storeOn(values, around), maxAttempts });
  const outcomeOf = async (run: () => Promise<unknown>): Promise<unknown> => {
    const [only] = (await play(({ calls }) => void calls.start("the call", run))).all;
    if (only!.state === "returned") return only!.value;
    return `rejects with ${only!.error instanceof ContentionError ? "ContentionError" : String(only!.error)}`;
  };

  check.timeline(
    "no-lost-update",
    {
      claim: "adds that overlap all count, and each returns the value that it produced",
      rule: 1,
      points: 28,
      runs: 35,
    },
    adds,
    servers.refereedBy(oneAfterAnother),
  );

  check.timeline(
    "limit-holds",
    {
      claim: "a take succeeds exactly if the counter is below the limit at its turn",
      rule: 2,
      points: 26,
      runs: 55,
      cases: overlapCases({ AtomicCounter }),
    },
    takes,
    servers.refereedBy(oneAfterAnother),
  );

  check.vector(
    "bounded-retries",
    {
      claim: "a call tries again until it has lost maxAttempts races",
      rule: 3,
      points: 16,
      cases: raceCases({ AtomicCounter, ContentionError }),
    },
    methods.flatMap((method) =>
      [1, 3, 300].flatMap((maxAttempts) =>
        [maxAttempts - 1, maxAttempts].map((lostRaces) => ({ method, maxAttempts, lostRaces })),
      ),
    ),
    async ({ method, maxAttempts, lostRaces }) => {
      const values = new Map([["a", 0]]);
      let writes = 0;
      let usesSet = false;
      const rival: Around = async (name, _args, effect) => {
        usesSet ||= name === "set";
        if (name === "compareAndSet" && (writes += 1) <= lostRaces)
          values.set("a", values.get("a")! + 1);
        if (writes > 1_000) throw new Error("still trying after 1,000 attempts");
        return effect();
      };
      const counter = open(values, rival, maxAttempts);
      const success = method === "add" ? lostRaces + 1_000 : true;
      const outcome = await outcomeOf(() => counter[method]("a", 1_000));
      // A plain write never learns of a race. That breaks rule 1, not this one.
      if (usesSet && writes === 0) return;
      equal(
        outcome,
        lostRaces < maxAttempts ? success : "rejects with ContentionError",
        `${method}("a", 1000), while another server adds 1 just before ${lostRaces} of its writes`,
      );
      equal(writes, Math.min(lostRaces + 1, maxAttempts), "the number of attempts");
    },
  );

  check.vector(
    "store-errors",
    {
      claim: "an error of the store is passed on, and the write is not repeated",
      rule: 4,
      points: 14,
      cases: errorCases({ AtomicCounter }),
    },
    methods.flatMap((method) =>
      ["get", "compareAndSet"].flatMap((failing) =>
        [false, true].map((tookEffect) => ({ method, failing, tookEffect })),
      ),
    ),
    async ({ method, failing, tookEffect }) => {
      const values = new Map([["a", 1]]);
      let hasFailed = false;
      const counter = open(values, async (name, _args, effect) => {
        if (name !== failing || hasFailed) return effect();
        hasFailed = true;
        if (tookEffect) effect();
        throw new Error("timed out");
      });
      const outcome = await outcomeOf(() => counter[method]("a", 10));
      if (!hasFailed && values.get("a") !== 1) return;
      equal(
        outcome,
        "rejects with Error: timed out",
        `${method}("a", 10), whose ${failing} rejects`,
      );
      const value = 1 + (tookEffect && failing !== "get" ? (method === "add" ? 10 : 1) : 0);
      equal(await outcomeOf(() => counter.add("a", 1)), value + 1, 'the next add("a", 1)');
    },
  );

  check.vector(
    "many-keys",
    {
      claim: "each key has its own count, at two store calls for each add",
      rule: [1, 5],
      points: 6,
    },
    [{ keys: 2 }, { keys: 400 }],
    async ({ keys }) => {
      let storeCalls = 0;
      const counter = open(new Map(), async (_name, _args, effect) => {
        storeCalls += 1;
        return effect();
      });
      for (let i = 0; i < 2 * keys; i += 1) {
        const key = `k${i % keys}`;
        storeCalls = 0;
        equal(await counter.add(key, 1), i < keys ? 1 : 2, `add(${stringify(key)}, 1)`);
        within(storeCalls, 1, 2, "store calls for one add");
      }
    },
  );

  const notIntegers = [1.5, NaN, Infinity];
  check.rejects(
    "bad-input",
    { claim: "a bad number is refused, and nothing is written", rule: 6, points: 6, polish: true },
    {
      given: () => ({ AtomicCounter }),
      RangeError: notIntegersIn(1, Infinity).map((maxAttempts) => ({
        ...construct("AtomicCounter", { store: storeOn(new Map()), maxAttempts }),
        ...verbatim(`new AtomicCounter({ store, maxAttempts: ${maxAttempts} })`),
      })),
    },
    {
      given: () => {
        const values = new Map<string, number>();
        const counter = open(values);
        return {
          values,
          add: counter.add.bind(counter),
          takeIfBelow: counter.takeIfBelow.bind(counter),
        };
      },
      unchanged: ({ values }: { values: Map<string, number> }) => [...values],
      RangeError: methods.flatMap((method) => notIntegers.map((it) => call(method, "a", it))),
    },
  );

  check.vector(
    "isolation",
    {
      claim: "other counters, and later changes to the options, have no effect",
      rule: 7,
      points: 4,
      polish: true,
    },
    ["a second counter gets another store", "the caller changes the options"],
    async (meanwhile) => {
      const options = { store: storeOn(new Map([["a", 1]])), maxAttempts: 5 };
      const counter = new AtomicCounter(options);
      if (meanwhile.includes("second")) open(new Map());
      else Object.assign(options, { store: storeOn(new Map()), maxAttempts: 0 });
      equal(await outcomeOf(() => counter.add("a", 1)), 2, 'add("a", 1) to a stored 1');
    },
  );
});
