import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { findKatas, loadKataAt } from "../../../graders/katas/catalog/catalog.ts";
import { declaredBudgets } from "../../../graders/katas/grading/run/measure-budgets.ts";
import { readMistakes } from "../../../graders/katas/mistakes/read-mistakes.ts";
import type { Kata } from "../../../graders/model/kata.ts";
import { SiteTab } from "../site/site-tab.ts";
import { withSite } from "../site/with-site.ts";

/*
 * `npm run soak:site-growth [every [busy]]`: grades, in a tab, the right answers of each kata with a growth
 * budget, and the mistakes that only such a budget catches. Their proofs give the CLI's verdicts. It takes
 * every n-th kata, beside as many busy processes as `busy` says.
 */
const [every = 1, busy = 0] = process.argv.slice(2).map(Number);
const counts = new Map<string, number>();

async function answersOf(kata: Kata): Promise<{ name: string; code: string; isRight: boolean }[]> {
  const budgets = kata.manifest.kind === "system" ? [] : await declaredBudgets(kata);
  const growth = budgets.flatMap(({ id, kind }) => (kind === "growth" ? `budget:${id}` : []));
  if (growth.length === 0) return [];
  return [
    ...[kata.reference, ...kata.alternatives].map(({ name, file }) => {
      return { name, code: readFileSync(file, "utf8"), isRight: true };
    }),
    ...readMistakes(kata).flatMap(({ name, killedBy, source }) =>
      typeof source === "string" && killedBy.every((id) => growth.includes(id))
        ? { name, code: source, isRight: false }
        : [],
    ),
  ];
}

await withSite(async ({ browser, host }) => {
  const tab = await SiteTab.open(await browser.newPage(), host.url);
  await tab.page.evaluate("navigator.serviceWorker.ready.then(() => {})");
  const spinners = Array.from({ length: busy }, () =>
    // Linux shares the cores among sessions first, and the browser has its own.
    spawn(process.execPath, ["-e", `while (process.ppid === ${process.pid});`], { detached: true }),
  );
  try {
    for (const place of findKatas(PACKAGE_ROOT).filter((_, at) => at % every === 0)) {
      for (const { name, code, isRight } of await answersOf(loadKataAt(PACKAGE_ROOT, place))) {
        const { verdict, reason, budgets } = await tab.grade(place.slug, code);
        const isSkipped = budgets.some(
          (it) => it.kind === "growth" && it.outcome === "not-measured",
        );
        const result = `${isRight ? "right" : "wrong"} answers: ${reason ?? verdict}${isSkipped ? ", growth not measured" : ""}`;
        counts.set(result, (counts.get(result) ?? 0) + 1);
        process.stdout.write(`${place.slug} ${name}: ${result}\n`);
        if (isRight && verdict === "failed") process.exitCode = 1;
      }
    }
  } finally {
    for (const spinner of spinners) spinner.kill();
  }
});
for (const [result, count] of [...counts].toSorted(([a], [b]) => a.localeCompare(b)))
  process.stdout.write(`${count} ${result}\n`);
