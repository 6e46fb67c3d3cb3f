import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout } from "node:timers/promises";
import { chromium, type Page } from "playwright-core";
import { median } from "../../../graders/katas/grading/judge/statistics.ts";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { makeScratchFolder, removeScratchFolder } from "../../../graders/files/scratch-folder.ts";
import { loadKata } from "../../../graders/katas/catalog/catalog.ts";
import { BUILT } from "../../../graders/katas/catalog/paths.ts";
import { mistakeAsModule } from "../../../graders/katas/mistakes/convert-mistake.ts";
import { findChromium } from "../find-chromium.ts";
import { timeExamples } from "./time-examples.ts";

/* `npm run bench:app`: the waits of `kata open` in Chromium, in a workspace with a plan. */
const RUNS = 11;
/** A user reads or types between two actions. */
const PAUSE_MS = 1_500;

const cwd = makeScratchFolder("bench");
const kata = (...args: string[]): string =>
  execFileSync(process.execPath, [BUILT.main, ...args], { cwd, encoding: "utf8" });
const browser = await chromium.launch({
  executablePath: findChromium() ?? "chromium",
  args: ["--disable-gpu"],
});

async function medianOf(measure: (run: number) => number | Promise<number>): Promise<number> {
  const times: number[] = [];
  for (let run = 0; run < RUNS; run += 1) times.push(await measure(run));
  return Math.round(median(times));
}

/** Runs `kata open <name>`, with a browser that is running already and has nothing cached. */
async function withApp(
  name: string,
  measure: (page: Page, startedMs: number) => Promise<number>,
): Promise<number> {
  const page = await browser.newPage();
  await setTimeout(PAUSE_MS);
  const startedMs = performance.now();
  const server = spawn(process.execPath, [BUILT.main, "open", name, "--no-browser", "--json"], {
    cwd,
  });
  try {
    const { url } = JSON.parse(String(await once(server.stdout, "data"))) as { url: string };
    await page.goto(url, { waitUntil: "commit" });
    return await measure(page, startedMs);
  } finally {
    server.kill();
    await page.close();
  }
}

/** Runs a script in the page, and returns the ms until the condition holds and the page is laid out. */
function timeInPage(page: Page, script: string, condition: string): Promise<number> {
  return page.evaluate(`new Promise((resolve) => {
    const $ = (selector) => document.querySelector(selector);
    const startedMs = performance.now();
    ${script};
    const check = () => {
      if (!(${condition})) return;
      observer.disconnect();
      document.body.getBoundingClientRect();
      resolve(performance.now() - startedMs);
    };
    const observer = new MutationObserver(check);
    observer.observe(document, { subtree: true, childList: true, characterData: true });
    check();
  })`);
}

function timeList(): number {
  const startedMs = performance.now();
  kata("list");
  return performance.now() - startedMs;
}

function timeFirstPage(): Promise<number> {
  return withApp("today", async (page, startedMs) => {
    await timeInPage(page, "", `$("h1")?.textContent.startsWith("Day 1")`);
    return performance.now() - startedMs;
  });
}

function timeFirstFailure(): Promise<number> {
  kata("start", "bloom-filter");
  const bloom = loadKata({ root: PACKAGE_ROOT }, "bloom-filter");
  writeFileSync(
    join(cwd, "attempts/bloom-filter/bloom-filter.ts"),
    mistakeAsModule(bloom, "one-hash", bloom.paths.reference),
  );
  return withApp("bloom-filter", (page) =>
    medianOf(async (run) => {
      await page.locator(".cm-content").press("ControlOrMeta+End");
      await page.keyboard.insertText(`// ${run}`);
      await setTimeout(PAUSE_MS);
      const ms = await timeInPage(
        page,
        `const old = $(".counterexample"); [...document.querySelectorAll("button")].find((it) => it.textContent === "Grade").click()`,
        `$(".counterexample") && $(".counterexample") !== old`,
      );
      await page.getByText("Fix this first").waitFor();
      return ms;
    }),
  );
}

function report(what: string, ms: number, unit: string, unitMs: number): void {
  process.stdout.write(`${what}: ${ms} ms, ${(ms / unitMs).toFixed(2)}x ${unit} (${unitMs} ms)\n`);
}

try {
  const bareListMs = await medianOf(timeList);
  kata("plan", "--start", "today", "--days", "14");
  const firstPageMs = await medianOf(timeFirstPage);
  report("from kata open to the first page", firstPageMs, "kata list", await medianOf(timeList));
  report("the same", firstPageMs, "kata list in an empty folder", bareListMs);
  report(
    "from Grade to the first failure",
    await timeFirstFailure(),
    "vitest run",
    await medianOf(timeExamples),
  );
} finally {
  await browser.close();
  removeScratchFolder(cwd);
}
