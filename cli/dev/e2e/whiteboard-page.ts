import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Locator, Page, ViewportSize } from "playwright-core";
import { expect } from "vitest";
import { shortVerdictText } from "../../ui/worksheet/report-summary.ts";
import { PATIENTLY } from "./chromium.ts";
import { runCli } from "./run-cli.ts";

const MAX_TABS = 80;
const DESKTOP = { width: 1280, height: 800 };

/** Text that must stay text, and an expression that gives `["safe", 2]` if it has. */
export const TAG = "<img src=x onerror='window.hit = 1'>";
export const SAFE = "[window.hit ?? 'safe', document.querySelectorAll('img, script').length]";

export function expectText(it: Locator): ReturnType<typeof expect.poll<string | null>> {
  return expect.poll(() => it.textContent(), PATIENTLY);
}

/** Writes `page.html` with these arguments of `kata worksheet`, and opens it. */
export async function openBoard(
  page: Page,
  folder: string,
  args: string,
  screen: ViewportSize = DESKTOP,
): Promise<WhiteboardPage> {
  const file = join(folder, "page.html");
  const words = ["worksheet", ...args.split(" "), "--format", "html", "--out", file];
  expect((await runCli(folder, words)).stderr).toBe("");
  await page.setViewportSize(screen);
  await page.emulateMedia({ reducedMotion: "reduce" });
  // Nobody is there to pick a file, so the page falls back to a download.
  await page.addInitScript("window.showSaveFilePicker = undefined");
  await page.goto(pathToFileURL(file).href);
  await page.locator("h1").first().waitFor({ state: "attached" });
  return new WhiteboardPage(page, folder);
}

/** The controls of a worksheet's page, and what takes a person several steps there. */
export class WhiteboardPage {
  readonly #page: Page;
  readonly #folder: string;

  /** Files are dropped from this folder, and downloaded into it. */
  constructor(page: Page, folder: string) {
    this.#page = page;
    this.#folder = folder;
  }

  button(name: string | RegExp): Locator {
    return this.#page.getByRole("button", { name, exact: true });
  }

  field(name: string): Locator {
    return this.#page.getByRole("textbox", { name: new RegExp(`^${name}`) });
  }

  tab(name: string): Locator {
    return this.#page.getByRole("tab", { name });
  }

  /** The palette's button for a kind of box. */
  kind(name: string): Locator {
    return this.#page.getByLabel("Add a box").getByRole("button", { name, exact: true });
  }

  request(id: string): Locator {
    const name = new RegExp(`^${id}\\b`);
    return this.#page.getByLabel("Show a request").getByRole("button", { name });
  }

  box(name: string): Locator {
    return this.#page.locator(".canvas").getByTitle(name, { exact: true });
  }

  /** Clicks boxes in turn. A list stands for a box, what to tick in its menu, and the step to pick. */
  async trace(...clicks: readonly (string | readonly string[])[]): Promise<void> {
    const menu = this.#page.getByRole("dialog");
    for (const [box = "", ...choices] of clicks.map((it) => [it].flat())) {
      await this.box(box).click();
      for (const choice of choices)
        await menu.getByLabel(choice, { exact: true }).or(this.button(choice)).click();
    }
  }

  /** Clicks these answers in the list of open questions. */
  async answer(...buttons: readonly (string | RegExp)[]): Promise<void> {
    for (const name of buttons) {
      await this.tab("Questions").click();
      await this.button(name).first().click();
    }
  }

  async say(line: string): Promise<void> {
    await this.field("Say something").fill(line);
    await this.#page.keyboard.press("Enter");
  }

  /** Unlike `focus`, this shows that the keyboard can get there. */
  async tabTo(control: Locator): Promise<void> {
    await control.waitFor();
    const focused = control.and(this.#page.locator(":focus"));
    for (let tabs = 0; (await focused.count()) === 0; tabs += 1) {
      if (tabs === MAX_TABS) throw new Error(`Tab never reaches ${control.toString()}`);
      await this.#page.keyboard.press("Tab");
    }
  }

  async dropFile(name: string): Promise<void> {
    await this.#page.getByRole("main").drop({ files: join(this.#folder, name) });
  }

  /** Keeps the download that an action starts, and returns the name that the page gave it. */
  async download(action: () => Promise<void>): Promise<string> {
    const [download] = await Promise.all([this.#page.waitForEvent("download"), action()]);
    await download.saveAs(join(this.#folder, download.suggestedFilename()));
    return download.suggestedFilename();
  }

  async expectTerminalGrade(name: string): Promise<void> {
    const { stdout } = await runCli(this.#folder, ["worksheet", "grade", name, "--json"]);
    const report = JSON.parse(stdout);
    await this.tab("Result").click();
    await expectText(this.#page.locator(".verdict")).toContain(
      `${Math.round(10 * report.total.points) / 10} of ${report.total.of}${shortVerdictText(report)}`,
    );
  }

  /** Saves the sheet, which must get this name, and returns its text. */
  async save(name: string): Promise<string> {
    expect(await this.download(() => this.#page.keyboard.press("Control+s"))).toBe(name);
    return readFileSync(join(this.#folder, name), "utf8");
  }
}
