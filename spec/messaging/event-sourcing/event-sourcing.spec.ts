/** Judges `event-sourcing` by the rules in katas/messaging/event-sourcing/README.md. */
import {
  arg,
  awkward,
  call,
  defineSpec,
  equal,
  notIntegersIn,
  scripts,
  system,
} from "kata/harness";
import type * as Stub from "../../../katas/messaging/event-sourcing/stub.ts";
import { listCases, snapshotCases, conflictCases } from "./cases.ts";
import { openBank, type Setup } from "./bank.ts";
import { NaiveConflict, NaiveRepository, NaiveStore } from "./model.ts";

const stream = arg.key(["a", "b"]);
const version = arg.integer(0, Infinity, [0, 1, 2, 3]);
const amounts = [[5], [-5], [2, 3], [4, -1, 2], [0]];

const appends = scripts<object>({
  writes: { append: [3, stream, [[1], [2, 3], [], [0, null, ""], [{ items: [1] }]], version] },
  reads: { read: [1, stream, version] },
}).withoutSweep();

const commands = scripts<Setup>({
  setup: {
    every: arg.integer(1, Infinity, [2, 1, 3, 5]),
    maxAttempts: arg.wide([2, 1, 3], awkward.count(1, 1_000)),
  },
  writes: { execute: [6, stream, amounts], otherWriterAppends: [1, stream, amounts] },
  reads: { load: [3, stream], read: [1, stream, version] },
  historySteps: 400,
  maxSize: 300,
});
const executeInRace = [4, stream, amounts, [[-5], [1], [1, -5], [1, 1, 1]]] as const;
const deploy = [3, arg.wide([2, 1], awkward.count(0, 12))] as const;

defineSpec<typeof Stub>("event-sourcing", ({ EventStore, Repository, ConcurrencyError }, check) => {
  const throws = ["ConcurrencyError", "OverdraftError"];
  const exports = { EventStore, Repository, ConcurrencyError };
  const naive = {
    EventStore: NaiveStore,
    Repository: NaiveRepository,
    ConcurrencyError: NaiveConflict,
  };
  const store = system(exports, (it) => new it.EventStore(), { throws });
  const bank = system(exports, openBank, { throws });

  check.model(
    "store-model",
    {
      claim: "an append at the stream's version adds all its events, and any other adds none",
      rule: [1, 2],
      points: 15,
      runs: 60,
      cases: listCases({ EventStore }),
    },
    appends,
    store.against(naive),
  );

  check.model(
    "matches-model",
    {
      claim: "a state is the replay of all events, and a command is decided on that state",
      rule: [2, 3, 4],
      points: 20,
      runs: 30,
    },
    commands,
    bank.against(naive),
  );

  check.model(
    "conflicts",
    {
      claim: "after a conflict, execute decides again on the new state, up to maxAttempts times",
      rule: 5,
      points: 20,
      runs: 30,
      cases: conflictCases({ EventStore, Repository }),
    },
    commands.with({ writes: { executeInRace } }),
    bank.against(naive),
  );

  check.model(
    "snapshot-interval",
    {
      claim: "execute saves a snapshot when `every` events follow the usable one, and only then",
      rule: 6,
      points: 15,
      runs: 30,
      cases: snapshotCases({ EventStore, Repository }),
    },
    commands.with({ setup: { showsSaves: [true] }, writes: { deploy, executeInRace } }),
    bank.against(naive),
  );

  check.model(
    "snapshots-are-invisible",
    {
      claim: "a snapshot that is lost, old, unreachable or of another schema changes no answer",
      rule: [6, 7],
      points: 15,
      runs: 40,
    },
    commands.with({
      writes: {
        deploy,
        snapshotStore: [2, ["throws", "works", "ignores saves"]],
        loseSnapshots: [1],
      },
    }),
    bank.against(naive),
  );

  check.vector(
    "long-streams",
    { claim: "a stream takes a large append, and replays it", rule: [1, 3], points: 5 },
    [{ deposits: 200_000 }],
    ({ deposits }) => {
      const play = bank.subject(exports, { every: 100, maxAttempts: 1 });
      play(call("otherWriterAppends", "a", Array<number>(deposits).fill(1)));
      const expected = { state: { balance: deposits, last: 1 }, version: deposits };
      equal(play(call("load", "a")), expected, 'load("a") after that many deposits of 1');
    },
  );

  check.model(
    "odd-names",
    { claim: "a stream may have any name", rule: 8, points: 3, runs: 15, polish: true },
    commands.with({ hostileKeys: true }),
    bank.against(naive),
  );

  const open = (changes: object) => bank.subject(exports, { every: 1, maxAttempts: 1, ...changes });
  const badFrom = (min: number) => notIntegersIn(min, Infinity);
  check.refuses(
    "bad-input",
    { claim: "a number outside its range is a RangeError", rule: 8, points: 3, polish: true },
    {
      given: () => new EventStore<number>(),
      unchanged: (it) => it.read("a", 0),
      RangeError: badFrom(0).flatMap((bad) => [
        call("append", "a", [1], bad),
        call("read", "a", bad),
      ]),
    },
    {
      given: () => ({ newRepository: open }),
      RangeError: badFrom(1).flatMap((bad) => [
        call("newRepository", { every: bad }),
        call("newRepository", { maxAttempts: bad }),
      ]),
    },
  );

  const both = system(
    exports,
    (it, setup: Setup, surroundings) => {
      const events = new it.EventStore();
      return {
        ...openBank(it, setup, surroundings),
        append: (list: unknown[]) => events.append("c", list, events.read("c", 0).length),
        readAppended: () => events.read("c", 0),
      };
    },
    { throws },
  );
  check.rudeCaller(
    "rude-caller",
    {
      claim: "only calls change a store or a repository",
      rule: 8,
      points: 4,
      runs: 10,
      polish: true,
    },
    commands.with({
      setup: { showsSaves: [true] },
      writes: { append: [4, [[{ items: [1] }]]] },
      reads: { readAppended: [3] },
      maxSteps: 15,
    }),
    both,
  );
});
