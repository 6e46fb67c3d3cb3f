/** Properties of `distributed-lock`. Rule numbers refer to its README.md. */
import {
  arg,
  call,
  callAt,
  construct,
  defineSpec,
  notIntegersIn,
  scripts,
  system,
} from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/transactions/distributed-lock/stub.ts";
import { fenceCases } from "./cases.ts";
import { NaiveService, NaiveStore } from "./model.ts";
import { open, type Exports, type Setup } from "./player.ts";

const name = arg.key(["a", "b"]);
const owner = arg.oneOf(["ana", "ben"], ["Ana", "ana:1"]);
const token = arg.integer(1, 1e15, [1, 2, 3]);
const setup = { ttlMs: 10 };
const many = Array.from({ length: 320 }, (_, i) => `key-${i}`);

const leases = scripts<Setup>({
  setup: { ttlMs: arg.integer(1, 1e12, [10, 3]) },
  writes: { acquire: [5, name, owner], release: [3, name, token], renew: [4, name, token] },
  reads: {},
  gapsMs: [0, 0, 1, 2, 9, 10],
  maxSize: 2_000,
});
/** A renewal that gains a single millisecond counts too. */
const earlyRenewals = [30_000, 1e12].flatMap((ttlMs) =>
  [callAt(1, "renew", "a", 1), callAt(1, "acquire", "a", "ana")].map((renewal) => ({
    setup: { ttlMs },
    steps: [
      callAt(0, "acquire", "a", "ana"),
      renewal,
      callAt(2, "restart"),
      callAt(ttlMs, "acquire", "a", "ben"),
      callAt(ttlMs + 1, "acquire", "a", "ben"),
    ],
  })),
);
/** One lock changes hands 1,100 times. */
const manyTurns = {
  setup,
  steps: [
    ...Array.from({ length: 1_100 }, (_, i) => callAt(10 * i, "acquire", "a", "ana")),
    callAt(11_000, "restart"),
    callAt(11_000, "acquire", "a", "ben"),
  ],
};
const restarts = leases.with({
  writes: { restart: [4] },
  gapsMs: [0, 0, 1, 5],
  stories: [...earlyRenewals, manyTurns],
});
const fences = leases
  .with({ writes: { write: [3, name, token, arg.value()], read: [3, name, token] }, gapsMs: [0] })
  .only("write", "read")
  .with({
    stories: [
      {
        setup,
        steps: [
          ...many.map((key) => call("write", key, 2 ** 40, key)),
          ...many.flatMap((key) => [call("read", key, 9), call("read", key, 2 ** 40)]),
        ],
      },
      {
        setup,
        steps: [0, "", false, null, undefined].flatMap((value) => [
          call("write", "a", 1, 1),
          call("write", "a", 1, value),
          call("read", "a", 1),
        ]),
      },
    ],
  });
const worker = ["ana", "ben", "cy"];
const workers = leases
  .with({ writes: { readAndPause: [1, worker], wakeAndWrite: [1, worker] } })
  .only("readAndPause", "wakeAndWrite")
  .with({
    stories: [
      {
        setup,
        steps: [
          callAt(0, "readAndPause", "ana"),
          callAt(10, "readAndPause", "ben"),
          callAt(11, "wakeAndWrite", "ana"),
          callAt(12, "wakeAndWrite", "ben"),
        ],
      },
    ],
  });
const everything = leases.with({
  writes: { write: [3, name, token, [1, 2]], read: [3, name, token] },
});

defineSpec<typeof Stub>("distributed-lock", ({ LockService, FencedStore }, check) => {
  const subject = system<Exports, Setup>({ LockService, FencedStore }, open);
  const likeNaive = subject.against({ LockService: NaiveService, FencedStore: NaiveStore });

  check.model(
    "matches-model",
    {
      claim: "a lock has one live lease, which only its token can renew or release",
      rule: [1, 2, 3],
      points: 35,
      runs: 60,
    },
    leases,
    likeNaive,
  );

  check.model(
    "fence",
    {
      claim: "the store refuses exactly the tokens below the highest that a key has seen",
      rule: 5,
      points: 20,
      runs: 40,
      cases: fenceCases({ FencedStore }),
    },
    fences,
    likeNaive,
  );

  check.model(
    "paused-holder",
    {
      claim: "a holder who wakes up late harms neither the next one's data nor their lease",
      rule: [3, 5],
      points: 20,
      runs: 30,
    },
    workers,
    likeNaive,
  );

  check.model(
    "restart",
    {
      claim: "a restarted service keeps its leases and goes on counting",
      rule: 4,
      points: 17,
      runs: 60,
    },
    restarts,
    likeNaive,
  );

  check.model(
    "odd-names",
    { claim: "no name or key is special", rule: 7, points: 2, runs: 25, polish: true },
    everything.with({ hostileKeys: true }),
    likeNaive,
  );

  check.rudeCaller(
    "rude-caller",
    {
      claim: "only calls and time change a lock or a store",
      rule: 7,
      points: 3,
      runs: 15,
      polish: true,
    },
    everything,
    subject,
  );

  check.refuses(
    "bad-input",
    { claim: "an invalid ttlMs is a RangeError", rule: 7, points: 3, polish: true },
    {
      given: () => ({ LockService }),
      RangeError: notIntegersIn(1, 1e12).map((ttlMs) =>
        construct("LockService", { clock: new VirtualClock(), storage: new Map(), ttlMs }),
      ),
    },
  );
});
