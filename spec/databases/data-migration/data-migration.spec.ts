/** Judges `data-migration` by the rules in katas/databases/data-migration/README.md. */
import fc from "fast-check";
import { arg, awkward, call, defineSpec, FRAGILE_TEXT, type Step } from "kata/harness";
import { asyncSystem, event, timelines } from "kata/harness/async";
import type * as Stub from "../../../katas/databases/data-migration/stub.ts";
import { sizeCases } from "./cases.ts";
import {
  backfillCompletes,
  failsWithItsStore,
  inCallOrder,
  type Setup,
  switchesSafely,
  waitsForItsKey,
  writesToBoth,
} from "./referees.ts";
import { effectOn, oldTable, type Rows, storeOn } from "./stores.ts";

const key = arg.wide(["a", "b", "a", "0"], awkward.key());
const port = { weight: 8, answersLate: true };
const mixed = timelines<Setup>({
  setup: { oldRows: [1, 2, 0, 3], batch: arg.wide([2, 1, 3], awkward.count(1, Infinity)) },
  writes: {
    set: [5, key, ["1", "2", FRAGILE_TEXT, ""]],
    delete: [2, key],
    backfill: [4],
    cutover: [2],
    "finish all": [2],
  },
  reads: { get: [3, key] },
  ports: { from: port, to: port },
}).withoutSweep();

const { finishAll: finish, resolve, reject, takeEffect } = event;
const [backfill, cutover, get] = [call("backfill"), call("cutover"), call("get", "a")];
const [set, remove] = [call("set", "a", "1"), call("delete", "a")];
const storyOf = (setup: Setup, ...steps: Step[]) =>
  fc.constant({ setup, steps: [...steps, finish] });
const story = (...steps: Step[]) => storyOf({ oldRows: 1, batch: 2 }, ...steps);
const missed = (write: Step) => [backfill, finish, write, resolve("from"), reject("to")];
const switched = [backfill, finish, cutover];
const long = Array.from({ length: 160 }, (_, i) => [call("set", "a", `${i}`), get, finish]).flat();
const outage = Array.from({ length: 305 }, (_, i) => [
  call("set", `key${i}`, "1"),
  resolve("from"),
  reject("to"),
]).flat();

defineSpec<typeof Stub>("data-migration", ({ Migrator }, check) => {
  const migration = asyncSystem({ Migrator }, (it, { oldRows, batch }: Setup, t) => {
    const [from, to]: [Rows, Rows] = [oldTable(oldRows), new Map()];
    const migrator = new it.Migrator({
      from: storeOn(t.port("from", { effect: effectOn(from) })),
      to: storeOn(t.port("to", { effect: effectOn(to) })),
      batch,
    });
    let isCopying = false;
    return {
      from,
      to,
      get: (name: string) => migrator.get(name),
      set: (name: string, value: string) => migrator.set(name, value),
      delete: (name: string) => migrator.delete(name),
      cutover: () => migrator.cutover(),
      backfill: () => {
        if (isCopying) return t.skip;
        isCopying = true;
        return migrator.backfill().finally(() => (isCopying = false));
      },
    };
  });

  check.timeline(
    "call-order",
    {
      claim: "calls on one key take effect in order",
      rule: 1,
      points: 15,
      runs: 40,
      once: [
        story(set, remove, resolve("from", 1), finish, get),
        story(set, remove, resolve("from"), resolve("to"), set, resolve("from", 1), finish, get),
        story(...switched, set, get),
        story(...long),
      ],
    },
    mixed.with({ writes: { cutover: [0] } }),
    migration.refereedBy(inCallOrder),
  );

  check.timeline(
    "dual-writes",
    {
      claim: "writes reach both stores, and after the cutover only the new one",
      rule: 2,
      points: 10,
      runs: 20,
      once: [
        story(set, finish, remove),
        story(set, reject("from")),
        story(...switched, get, set, remove, backfill),
      ],
    },
    mixed,
    migration.refereedBy(writesToBoth),
  );

  check.timeline(
    "store-failures",
    {
      claim: "only the store in charge can fail a call",
      rule: 3,
      points: 10,
      runs: 20,
      once: [
        story(set, resolve("from"), reject("to"), get),
        story(set, get, reject("from")),
        story(...switched, set, reject("to"), get),
      ],
    },
    mixed,
    migration.refereedBy(failsWithItsStore),
  );

  check.timeline(
    "backfill-races",
    {
      claim: "after a backfill, the stores are equal",
      rule: 4,
      points: 30,
      runs: 60,
      cases: sizeCases({ Migrator }),
      once: [
        ...[set, remove].flatMap((write) => [
          story(backfill, takeEffect("from"), write, resolve("from", 1), resolve("to")),
          story(
            backfill,
            resolve("from"),
            takeEffect("from"),
            write,
            resolve("from", 1),
            resolve("to"),
          ),
          story(...missed(write), backfill),
          story(...missed(write), backfill, resolve("from"), reject("to"), backfill),
        ]),
        story(backfill, resolve("from"), resolve("from"), reject("to"), finish, backfill),
        storyOf({ oldRows: 2, batch: 1 }, call("set", "0", ""), finish, backfill),
        storyOf({ oldRows: 30, batch: 26 }, backfill),
      ],
    },
    mixed,
    migration.refereedBy(backfillCompletes),
  );

  check.timeline(
    "no-downtime",
    {
      claim: "a call waits only for its own key",
      rule: 6,
      points: 10,
      runs: 20,
      once: [story(backfill, get), story(set, call("get", "b"))],
    },
    mixed,
    migration.refereedBy(waitsForItsKey),
  );

  check.timeline(
    "safe-cutover",
    {
      claim: "the cutover happens exactly when nothing can be missing",
      rule: 7,
      points: 20,
      runs: 40,
      once: [
        story(cutover, ...switched, set, cutover),
        story(...missed(set), cutover, backfill, finish, cutover),
        story(backfill, finish, ...outage, ...switched),
        story(backfill, finish, set, cutover, resolve("from"), cutover, finish, cutover),
        // A dirty key stays dirty through a read, and through a write or a repair that fails.
        ...[set, remove].flatMap((write) =>
          [
            [get],
            ...[set, remove, backfill].flatMap((next) => [
              [next, reject("from")],
              [next, resolve("from"), reject("to")],
            ]),
          ].map((later) => story(...missed(write), ...later, finish, cutover)),
        ),
      ],
    },
    mixed,
    migration.refereedBy(switchesSafely),
  );

  check.rudeCaller(
    "rude-caller",
    { claim: "only calls change a migrator", rule: 8, points: 5, runs: 10, polish: true },
    mixed,
    migration,
  );
});
