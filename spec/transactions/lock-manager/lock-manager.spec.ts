/** Properties of `lock-manager`. Rule numbers refer to its README.md. */
import { arg, awkward, call, defineSpec, scripts, system, type Step } from "kata/harness";
import type * as Stub from "../../../katas/transactions/lock-manager/stub.ts";
import { deadlockCases, queueCases } from "./cases.ts";
import { NaiveManager } from "./model.ts";
import { open, type Exports } from "./player.ts";

type Setup = Record<string, never>;

const tx = arg.integer(0, 1e15, [1, 2, 3, 10]);
const key = arg.key(["a", "b", "c"]);
const mode = arg.each(["S", "X"]);
const range = (length: number): number[] => Array.from({ length }, (_, i) => i);

/** "1Sa" is `request(1, "a", "S")`, and "1" is `release(1)`. */
const story = (text: string): { setup: Setup; steps: Step[] } => ({
  setup: {},
  steps: text.split(" ").map((word) => {
    const [, id, asked, name] = /^(\d+)([SX]?)(.*)$/.exec(word)!;
    return asked ? call("request", Number(id), name, asked) : call("release", Number(id));
  }),
});

const mixed = scripts<Setup>({
  setup: {},
  writes: { request: [5, tx, key, mode], release: [1, tx] },
  reads: {},
  maxSize: 300,
  historySteps: 400,
});

/** Every request comes from a new transaction, so there is neither an upgrade nor a deadlock. */
const queues = mixed.with({
  writes: { request: [3, arg.newNumber(), ["a"], mode], release: [2, [1, 2, 3, 4, 5]] },
  stories: [story("1Xa 2Sa 3Sa 4Xa 5Sa 1 2 3 4"), story("1Sa 2Xa 3Sa 2")],
});

/** Only 1 asks twice, so there is no deadlock. */
const upgrades = mixed.with({
  writes: { request: [3, [1], ["a"], mode], release: [1, [1]] },
  stories: [
    "1Sa 2Xa 1Xa 1",
    "1Sa 2Sa 3Xa 1Xa 2 1",
    "1Xa 1Sa 2Sa 1Xa",
    "1Sa 2Xa 1Sa",
    "1Sa 2Sa 1Sa",
  ].map(story),
});

const deadlocks = mixed.with({
  writes: { request: [20, arg.wide([1, 2, 3, 10], awkward.count(0, 12)), ["a", "b", "c"], mode] },
  stories: [
    "1Xa 2Xb 2Xa 1Xb",
    "9Xa 10Xb 9Xb 10Xa",
    "1Sa 2Sa 1Xa 2Xa",
    // A cycle through a queue, two cycles at once, and a young bystander.
    "1Sa 3Xb 2Xa 3Sa 1Sb",
    "1Xb 2Sa 3Sa 2Sb 3Sb 1Xa",
    "1Xb 4Xc 2Sa 9Sa 9Xc 2Xb 1Xa",
    [...range(20).map((i) => `${i}Xk${i}`), ...range(20).map((i) => `${i}Xk${(i + 1) % 20}`)].join(
      " ",
    ),
    [...range(320).map((i) => `1Xk${i}`), "2Xa 2Sk0 1Sa 3Sk0 4Sk319 1"].join(" "),
    // Either of two victims frees a bystander.
    ...[2, 3].map((victim) => `2Sa 3Sa ${victim}Xc 4Xc 1Xb 2Sb 3Sb 1Xa`),
    "12Xa 1Xa 2Xb 11Xb",
  ].map(story),
});

defineSpec<typeof Stub>("lock-manager", ({ LockManager }, check) => {
  const subject = system<Exports, Setup>({ LockManager }, open);
  const likeNaive = subject.against({ LockManager: NaiveManager });

  check.model(
    "fair-queue",
    {
      claim: "requests are granted in order, as soon as no holder conflicts",
      rule: [1, 2, 4, 5],
      points: 25,
      runs: 40,
      cases: queueCases({ LockManager }),
    },
    queues,
    likeNaive,
  );

  check.model(
    "upgrade",
    { claim: "a holder who asks again never queues behind others", rule: 3, points: 20, runs: 10 },
    upgrades,
    likeNaive,
  );

  check.model(
    "deadlock",
    {
      claim: "every cycle of waits loses its youngest, and nobody else is aborted",
      rule: [5, 6],
      points: 30,
      runs: 40,
      cases: deadlockCases({ LockManager }),
    },
    deadlocks,
    likeNaive,
  );

  check.model(
    "matches-model",
    {
      claim: "grants, aborts and waits match a plain list of all requests",
      rule: [1, 2, 3, 4, 5, 6],
      points: 20,
      runs: 40,
    },
    mixed,
    likeNaive,
  );

  check.model(
    "odd-keys",
    { claim: "no key is special", rule: 8, points: 2, runs: 20, polish: true },
    mixed.with({ hostileKeys: true }),
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a manager", rule: 8, points: 3, runs: 15, polish: true },
    mixed.withoutSweep(),
    subject,
  );
});
