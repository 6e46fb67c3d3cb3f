import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { setTimeout } from "node:timers/promises";
import { chromium, type Page } from "playwright-core";
import { addBox, setBoxCell } from "../../../graders/editor/edit/edit-boxes.ts";
import { addStep } from "../../../graders/editor/edit/edit-steps.ts";
import { readBoard } from "../../../graders/designs/syntax/board/read-board.ts";
import { median } from "../../../graders/katas/grading/judge/statistics.ts";
import { makeScratchFolder, removeScratchFolder } from "../../../graders/files/scratch-folder.ts";
import { BUILT } from "../../../graders/katas/catalog/paths.ts";
import { findChromium } from "../find-chromium.ts";

/*
 * `npm run bench -- board [<another built checkout>]`: times the start of the app and an edit of the board, in
 * Chromium. The two builds alternate, so that a busy machine slows both equally.
 */
const STARTS = 9;
const EDITS = 21;
/** The pause between two edits, during which a user would read or type. */
const PAUSE_MS = 500;
const LARGE_BOARD_BOXES = 60;
const BOX = "[data-box='Fan-out']";
const RUN_IT = ".editor-pane .primary";

interface Timing {
  /** The time from a keystroke until its frame has been painted. */
  readonly typingMs: number;
  /** The time from the user's last action until the frame with the new figures has been painted. */
  readonly figuresMs: number;
}

const builds = [
  BUILT.main,
  ...process.argv.slice(2, 3).map((it) => resolve(it, "dist/cli/main.js")),
];
const scratch = makeScratchFolder("bench");
const servers: ChildProcess[] = [];
const browser = await chromium.launch({
  executablePath: findChromium() ?? "chromium",
  args: ["--disable-gpu"],
});

/** Adds services until the board has `LARGE_BOARD_BOXES` components. One request calls each of them. */
function enlarged(sheet: string): string {
  let text = sheet;
  for (let count = readBoard(sheet).boxes.length; count < LARGE_BOARD_BOXES; count += 1) {
    const name = `Service ${count}`;
    text = setBoxCell(addBox(text, name, "service"), name, "machines", "30");
    const requests = readBoard(text).diagrams.filter(({ isJob }) => !isJob);
    const request = requests[count % requests.length];
    if (request === undefined) throw new Error("the sheet has no requests");
    const step = { from: "Gateway", to: name, arrow: "open", text: request.id } as const;
    text = addStep(text, request, step, request.steps[0]);
  }
  return text;
}

/** Runs `kata open` on a workspace with this worksheet, and waits until the page shows its board. */
async function openBoard(main: string, sheet: string): Promise<Page> {
  const cwd = join(scratch, String(servers.length));
  mkdirSync(join(cwd, "worksheets"), { recursive: true });
  writeFileSync(join(cwd, "worksheets/twitter.md"), sheet);
  const args = ["open", "twitter", "--no-browser", "--json", "--port", "0"];
  const server = spawn(process.execPath, [main, ...args], { cwd });
  servers.push(server);
  const { url } = JSON.parse(String(await once(server.stdout, "data"))) as { url: string };
  // Turns off the arrows' animation, which would take CPU time from the other build's page.
  const page = await browser.newPage({ reducedMotion: "reduce" });
  await page.goto(url);
  await page.locator(BOX).waitFor();
  return page;
}

/** Opens a worksheet's result in Review. */
async function openResult(main: string, sheet: string): Promise<Page> {
  const page = await openBoard(main, sheet);
  await page
    .getByLabel(/^(?:Tabs|Stages)$/)
    .getByRole("button", { name: "Review" })
    .click();
  await page.getByRole("region", { name: "Challenges" }).waitFor();
  // Switches to the result, which shows every component's load. An open challenge may not.
  const result = page.getByRole("button", { name: "Result", exact: true });
  if (await result.isVisible()) await result.click();
  return page;
}

/**
 * Changes a component's machine count. Up to 0.7.0, the field is in a card that stays open, and each keystroke is
 * graded. In later builds it is in the editor, which "Run it" closes, so it has to be reopened.
 */
async function timeEdit(page: Page, machines: number): Promise<Timing> {
  const field = page.getByLabel("Machines", { exact: true });
  if (!(await field.isVisible())) {
    await page.locator(BOX).dispatchEvent("click");
    await page.getByRole("button", { name: /^(?:Details|Add machines)/ }).click();
  }
  await field.selectText();
  const loadBefore = await page.locator(`${BOX} .use`).textContent();
  const typingMs = await timeToPaint(
    page,
    `document.execCommand("insertText", false, "${machines}")`,
  );
  const hasEditor = await page.locator(RUN_IT).isVisible();
  const figuresMs = hasEditor
    ? await timeToPaint(page, `document.querySelector("${RUN_IT}").click()`, `${BOX} .use`)
    : typingMs;
  if ((await page.locator(`${BOX} .use`).textContent()) === loadBefore)
    throw new Error("the edit did not change the load");
  return { typingMs, figuresMs };
}

/**
 * Pauses, runs a script in the page, and returns the time until its result has been painted.
 * @param shown a selector that must match in the painted frame
 */
async function timeToPaint(page: Page, script: string, shown = BOX): Promise<number> {
  await setTimeout(PAUSE_MS);
  return await page.evaluate(`new Promise((resolve, reject) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => resolve(performance.now() - startedMs);
    const startedMs = performance.now();
    ${script};
    requestAnimationFrame(() =>
      document.querySelector("${shown}") ? port2.postMessage(null) : reject(new Error("not shown")));
  })`);
}

/** @param timesMs the times of each build */
function printMedians(what: string, timesMs: readonly number[][]): void {
  const [ownMs = NaN, otherMs] = timesMs.map((it) => median(it));
  const ratio =
    otherMs === undefined
      ? ""
      : `, ${(ownMs / otherMs).toFixed(2)}x the other build (${otherMs.toFixed(1)} ms)`;
  process.stdout.write(`${what}: ${ownMs.toFixed(1)} ms${ratio}\n`);
}

async function compareStarts(sheet: string): Promise<void> {
  const runs = builds.map((main) => ({ main, timesMs: [] as number[] }));
  for (let start = 0; start < STARTS; start += 1)
    for (const { main, timesMs } of start % 2 === 0 ? runs : runs.toReversed()) {
      const startedMs = performance.now();
      const page = await openBoard(main, sheet);
      timesMs.push(performance.now() - startedMs);
      await page.close();
      servers.at(-1)?.kill();
    }
  printMedians(
    "from kata open to the board",
    runs.map(({ timesMs }) => timesMs),
  );
}

async function compareEdits(sheet: string): Promise<void> {
  const runs: { page: Page; timings: Timing[] }[] = [];
  for (const main of builds) runs.push({ page: await openResult(main, sheet), timings: [] });
  for (let edit = 0; edit < EDITS; edit += 1) {
    // Each edit uses a new number, so that no result comes from a cache.
    for (const { page, timings } of edit % 2 === 0 ? runs : runs.toReversed())
      timings.push(await timeEdit(page, 20 + 3 * edit));
  }
  const boxes = readBoard(sheet).boxes.length;
  const timesOf = (key: keyof Timing): number[][] =>
    runs.map(({ timings }) => timings.map((it) => it[key]));
  printMedians(`${boxes} boxes, a keystroke`, timesOf("typingMs"));
  printMedians(`${boxes} boxes, new figures`, timesOf("figuresMs"));
  for (const { page } of runs) await page.close();
}

try {
  const args = ["worksheet", "twitter", "--for", "answers", "--out", "-"];
  // Gets the worksheet from the other, older build: a newer build can read its worksheets, but not the reverse.
  const answer = execFileSync(process.execPath, [builds.at(-1) ?? BUILT.main, ...args], {
    cwd: scratch,
    encoding: "utf8",
  });
  await compareStarts(answer);
  await compareEdits(answer);
  await compareEdits(enlarged(answer));
} finally {
  await browser.close();
  for (const server of servers) server.kill();
  removeScratchFolder(scratch);
}
