/** Judges `read-write-lock` by the rules in katas/concurrency/read-write-lock/README.md. */
import { arg, call, defineSpec, equal, type Script, type Step } from "kata/harness";
import { asyncSystem, type AsyncSystem, event, play, timelines } from "kata/harness/async";
import type * as Stub from "../../../katas/concurrency/read-write-lock/stub.ts";
import { crowdCases, streakCases } from "./cases.ts";
import { openClients } from "./clients.ts";
import {
  type Clients,
  exclusion,
  noDeadlock,
  noOvertaking,
  obeys,
  progress,
  upgradeFirst,
} from "./laws.ts";

const [id, pick] = [arg.newId(), [0, 1]];
const basic = timelines<object>({
  writes: { read: [4, id], write: [3, id], release: [5, pick] },
  races: ["same tick"],
}).withoutSweep();
const upgrades = basic.with({ writes: { read: [7, id], upgrade: [4, pick] } });

const story = (...steps: Step[]): Script<object, Step> => ({ setup: {}, steps });
const [release, upgrade] = [call("release", 0), call("upgrade", 0)];
const upgradeWaits = [call("read", "A"), call("read", "B"), upgrade];
const readers = Array.from({ length: 300 }, (_, i) => call("read", `R${i}`));
const queue = [call("write", "A"), ...readers, call("write", "B")];
const crowd = story(...queue, ...queue.map(() => release), call("read", "C"));
const kinds = ["read", "write"];
/** C arrives after A has released, but before B has resumed. */
const handovers = kinds.flatMap((a) =>
  kinds.flatMap((b) =>
    kinds.map((c) =>
      story(call(a, "A"), call(b, "B"), release, event.sameTick, call(c, "C"), release, release),
    ),
  ),
);
const spentAtOnce = [
  [call("read", "A"), upgrade],
  upgradeWaits,
  [call("write", "A"), call("downgrade")],
].map((steps) =>
  story(...steps, event.sameTick, call("releaseSpent"), call("write", "C"), release),
);
const laws = [upgradeFirst, exclusion, noOvertaking, progress];

defineSpec<typeof Stub>("read-write-lock", ({ ReadWriteLock, UpgradeConflictError }, check) => {
  const open = (hasConflicts: boolean): AsyncSystem<typeof Stub, object, Clients> =>
    asyncSystem(
      { ReadWriteLock, UpgradeConflictError },
      (it, _: object, t) => openClients(it, t, hasConflicts),
      { mayPend: true },
    );
  const [lock, withConflicts] = [open(false), open(true)];

  check.timeline(
    "exclusion",
    { claim: "a writer holds the lock alone", rule: 1, points: 15, runs: 25 },
    basic.with({ stories: handovers }),
    lock.refereedBy(obeys(exclusion)),
  );

  check.timeline(
    "no-starvation",
    {
      claim: "nobody overtakes an earlier request",
      rule: 2,
      points: 18,
      runs: 25,
      cases: streakCases({ ReadWriteLock }),
    },
    basic.with({ stories: handovers }),
    lock.refereedBy(obeys(noOvertaking)),
  );

  check.timeline(
    "readers-share",
    {
      claim: "the first in line waits only if a holder is in its way",
      rule: [1, 2],
      points: 14,
      runs: 25,
      cases: crowdCases({ ReadWriteLock }),
    },
    basic.with({ stories: [...handovers, crowd] }),
    lock.refereedBy(obeys(progress)),
  );

  check.timeline(
    "upgrade",
    {
      claim: "an upgrade waits for the other readers only, and lets nobody in meanwhile",
      rule: 3,
      points: 17,
      runs: 40,
    },
    upgrades.with({
      stories: [
        story(...upgradeWaits, call("read", "C"), release, release),
        ...kinds.map((kind) =>
          story(...upgradeWaits, release, event.sameTick, call(kind, "C"), release),
        ),
      ],
    }),
    lock.refereedBy(obeys(...laws)),
  );

  check.timeline(
    "no-deadlock",
    {
      claim: "a second upgrade is refused, and its caller still reads",
      rule: 4,
      points: 13,
      runs: 30,
    },
    upgrades.with({
      stories: [story(...upgradeWaits, upgrade, release, release, call("write", "C"))],
    }),
    withConflicts.refereedBy(obeys(noDeadlock, ...laws)),
  );

  check.timeline(
    "downgrade",
    { claim: "a downgrade lets the next readers in, but no writer", rule: 5, points: 11, runs: 50 },
    basic.with({ writes: { downgrade: [4], upgrade: [2, pick] } }),
    lock.refereedBy(obeys(...laws)),
  );

  check.timeline(
    "release-once",
    { claim: "releasing a spent handle does nothing", rule: 6, points: 7, runs: 40 },
    basic.with({
      writes: { releaseSpent: [6], upgrade: [2, pick], downgrade: [2] },
      stories: spentAtOnce,
    }),
    lock.refereedBy(obeys(...laws)),
  );

  check.vector(
    "misuse",
    {
      claim: "a spent handle cannot change its kind, and a second lock is free",
      rule: 8,
      points: 5,
      polish: true,
    },
    [
      ["read", "release", "upgrade"],
      ["read", "upgrade", "upgrade"],
      ["write", "release", "downgrade"],
      ["write", "downgrade", "downgrade"],
    ] as const,
    async ([kind, first, second]) => {
      await play(({ calls }) => {
        void calls.start("write() on two locks", () =>
          Promise.all([new ReadWriteLock().write(), new ReadWriteLock().write()]),
        );
      });
      const { all } = await play(({ calls }) => {
        void calls.start(`${kind}(), ${first}(), ${second}()`, async () => {
          const handle = (await new ReadWriteLock()[kind]()) as Stub.ReadHandle & Stub.WriteHandle;
          await Promise.resolve(handle[first]());
          return await Promise.resolve(handle[second]());
        });
      });
      equal(
        (all[0]!.error as Error | undefined)?.name,
        "TypeError",
        `the error of ${second}() after ${first}()`,
      );
    },
  );
});
