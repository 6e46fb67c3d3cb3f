import { join } from "node:path";
import { beforeEach, expect, test, vi } from "vitest";
import { loadKata } from "../../catalog/catalog.ts";
import { PACKAGE_ROOT } from "../../../files/package-root.ts";
import type * as Deadline from "../run/deadline.ts";
import { judgeRepair } from "../../verify/repair/judge-repair.ts";
import { gradeAttempt } from "./grade-attempt.ts";

/** Every deadline of this length is missed immediately, as if the process never got a core. */
const starve = vi.hoisted(() => ({ limitMs: 0 }));
vi.mock("../run/deadline.ts", async (original) => {
  const real = await original<typeof Deadline>();
  const startDeadline: typeof real.startDeadline = (limitMs, scheduling, onMissed) => {
    if (limitMs === starve.limitMs) onMissed("starved");
    return real.startDeadline(limitMs, scheduling, onMissed);
  };
  return { ...real, startDeadline };
});
beforeEach(() => void (starve.limitMs = 0));

const kata = loadKata({ root: join(PACKAGE_ROOT, "graders/fixtures/root") }, "shelf");
const grade = () => gradeAttempt({ kata, file: kata.paths.reference, budget: true });

test("a budget that got no CPU time has no verdict", async () => {
  starve.limitMs = 20_000;
  const { verdict, reason, budgets } = await grade();
  expect({ verdict, reason }).toEqual({ verdict: "inconclusive", reason: "noisy" });
  expect(budgets.map(({ why }) => why)).toContain("the machine was too busy to finish it");
});

test("a property that got no CPU time has no verdict and does not fail", async () => {
  starve.limitMs = 5_500;
  const { verdict, detail, properties } = await grade();
  expect(verdict).toBe("inconclusive");
  expect(detail).toContain("the machine was too busy to tell why");
  expect(properties.filter(({ failure }) => failure !== undefined)).toEqual([]);
});

test("a worker that got no CPU time to start does not mean a broken kata", async () => {
  starve.limitMs = 60_000;
  await expect(grade()).rejects.toMatchObject({ code: "too-busy", exit: 5 });
});

test("a repair is not scored by a grade without a verdict", async () => {
  starve.limitMs = 5_500;
  const planted = { source: "", mistakes: [] };
  const judging = judgeRepair(kata, planted, await grade(), new AbortController().signal);
  await expect(judging).rejects.toMatchObject({ code: "too-busy" });
});
