/** Judges `disaster-recovery` by the rules in katas/operations/disaster-recovery/README.md. */
import { call, defineSpec, equal, fail, inSwarm, onShortStack, stringify } from "kata/harness";
import type * as Stub from "../../../katas/operations/disaster-recovery/stub.ts";
import { longChain, manyLogs } from "./long-chain.ts";
import { catalogs, forests, naiveObsolete, naivePlan, rescaled } from "./catalogs.ts";

const TIMES_MS = Array.from({ length: 16 }, (_, i) => i);
const inMonths = (ms: number): number => (ms - 5) * 3e9;

defineSpec<typeof Stub>("disaster-recovery", ({ obsolete, planRestore }, check) => {
  function plansLikeNaive(catalog: Stub.Catalog): void {
    for (const ms of TIMES_MS) {
      equal(
        planRestore(structuredClone(catalog), ms),
        naivePlan(catalog, ms),
        `planRestore(catalog, ${ms})`,
      );
    }
    for (const ms of [4, 9])
      equal(
        planRestore(rescaled(catalog, inMonths), inMonths(ms))?.ids,
        naivePlan(catalog, ms)?.ids,
        `the files for ${ms}, if every time t becomes (t - 5) × 3e9`,
      );
  }

  check.property(
    "intact-chain",
    {
      claim: "a restore starts from the newest backup whose whole chain is intact",
      rule: [1, 2],
      points: 25,
    },
    inSwarm(catalogs(0), forests),
    plansLikeNaive,
  );

  check.property(
    "replays-log",
    {
      claim: "the log is replayed up to the target or the first gap",
      rule: 3,
      points: 25,
      swarmRuns: 0,
      cases: {
        "the only log turns out to be corrupt between two calls": () => {
          const log = { id: "log", fromMs: 0, toMs: 9, isCorrupt: false };
          const catalog = { backups: [{ id: "full", atMs: 0 }], logs: [log] };
          planRestore(catalog, 5);
          catalog.logs[0] = { ...log, isCorrupt: true };
          equal(planRestore(catalog, 5)?.ids, ["full"], "the files of the second plan");
        },
      },
    },
    catalogs(7),
    plansLikeNaive,
  );

  check.property(
    "deletes-safely",
    {
      claim: "no file is deleted that a promised restore needs",
      rule: 4,
      points: 20,
      swarmRuns: 0,
    },
    catalogs(7),
    (catalog) => {
      const plans = TIMES_MS.map((ms) => naivePlan(catalog, ms)?.ids ?? []);
      for (const oldestMs of TIMES_MS) {
        const deleted = obsolete(structuredClone(catalog), oldestMs);
        for (const ms of TIMES_MS.slice(oldestMs)) {
          const lost = plans[ms]!.find((id) => deleted.includes(id));
          if (lost)
            fail(
              `obsolete(catalog, ${oldestMs})`,
              `keeps "${lost}", which a restore to ${ms} needs`,
              stringify(deleted),
            );
        }
      }
    },
  );

  check.property(
    "deletes-the-rest",
    { claim: "exactly the files that retention does not keep are obsolete", rule: 4, points: 15 },
    inSwarm(catalogs(7), forests),
    (catalog) => {
      for (const ms of TIMES_MS) {
        equal(
          obsolete(structuredClone(catalog), ms).toSorted(),
          naiveObsolete(catalog, ms),
          `obsolete(catalog, ${ms})`,
        );
      }
      equal(
        obsolete(rescaled(catalog, inMonths), inMonths(7)).toSorted(),
        naiveObsolete(catalog, 7),
        "what is obsolete at 7, if every time t becomes (t - 5) × 3e9",
      );
    },
  );

  check.vector(
    "long-chain",
    {
      claim: "a long chain is restored and kept whole",
      rule: 5,
      points: 8,
      cases: {
        "38,000 logs follow one full backup, or precede it, and most of the stack is in use": () =>
          onShortStack(() => {
            const plan = planRestore(manyLogs(38_000, 0), 38_000);
            equal(plan?.ids.length, 38_001, "the backup and logs in the plan");
            equal(obsolete(manyLogs(38_000, 38_000), 38_000).length, 38_000, "obsolete logs");
          }),
      },
    },
    [{ length: 20_000, startMs: 1.7e12 }],
    ({ length, startMs }) => {
      const endMs = startMs + 2 * length;
      equal(
        planRestore(longChain(length, startMs), endMs)?.ids.length,
        2 * length,
        "backups and logs in the plan",
      );
      equal(obsolete(longChain(length, startMs), endMs), [], "obsolete files");
    },
  );

  check.refuses(
    "bad-input",
    { claim: "a time that is not an integer is a RangeError", rule: 6, points: 3, polish: true },
    {
      given: () => ({ obsolete, planRestore }),
      RangeError: (["planRestore", "obsolete"] as const).flatMap((name) =>
        [0.5, Number.NaN, Infinity].map((bad) => call(name, { backups: [], logs: [] }, bad)),
      ),
    },
  );

  check.property(
    "pure",
    { claim: "the catalog stays as it is", rule: 6, points: 4, polish: true },
    catalogs(7),
    (catalog) => {
      const lent = structuredClone(catalog);
      planRestore(lent, 9);
      obsolete(lent, 9);
      equal(lent, catalog, "the catalog afterward");
    },
  );
});
