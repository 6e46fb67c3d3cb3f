import { readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Locator, Page, ViewportSize } from "playwright-core";
import { expect } from "vitest";
import { hasScore, shortVerdictText } from "../../ui/worksheet/report-summary.ts";
import { runCli } from "./run-cli.ts";

const MAX_TABS = 80;
const DESKTOP = { width: 1280, height: 800 };

type TabLabel = "Scope" | "Draw" | "Trace" | "Review" | "Defend" | "Questions";

/** Markup that must be shown as text, and an expression that gives `["safe", 2]` if it was. */
export const TAG = "<img src=x onerror='window.hit = 1'>";
export const SAFE = "[window.hit ?? 'safe', document.querySelectorAll('img, script').length]";

const COVERED_BOXES = `{
  const all = (selector) => [...document.querySelectorAll(selector)];
  const canvas = document.querySelector(".canvas").getBoundingClientRect();
  const covers = all(".review-column, .review-tray, .top-bar > *").map((it) => it.getBoundingClientRect());
  all(".canvas [data-box]").filter((box) => {
    const { left, right, top, bottom } = box.getBoundingClientRect();
    return left < canvas.left || right > canvas.right || top < canvas.top || bottom > canvas.bottom ||
      covers.some((it) => left < it.right && right > it.left && top < it.bottom && bottom > it.top);
  }).map((box) => box.dataset.box);
}`;

export function expectText(it: Locator): ReturnType<typeof expect.poll<string | null>> {
  return expect.poll(() => it.textContent());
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
  // No user can pick a file in a test, so make the page fall back to a download.
  await page.addInitScript("window.showSaveFilePicker = undefined");
  await page.goto(pathToFileURL(file).href);
  await page.locator("h1").first().waitFor({ state: "attached" });
  return new WhiteboardPage(page, folder);
}

/** A page object for a worksheet's page: its controls, and actions that take several steps. */
export class WhiteboardPage {
  readonly #page: Page;
  readonly #folder: string;

  /** Files are dropped from this folder, and downloaded into it. */
  constructor(page: Page, folder = "") {
    this.#page = page;
    this.#folder = folder;
  }

  button(name: string | RegExp): Locator {
    return this.#page.getByRole("button", { name, exact: true });
  }

  field(name: string): Locator {
    return this.#page.getByRole("textbox", { name: new RegExp(`^${name}`) });
  }

  stage(name: TabLabel): Locator {
    return this.#buttonIn(this.#page.getByRole("navigation", { name: "Tabs" }), name);
  }

  /** The palette's button for a common kind of box. */
  kind(name: string): Locator {
    return this.#buttonIn(this.#page.getByRole("group", { name: "Palette" }), name);
  }

  /** A request in the dock of Trace, by its label. */
  request(label: string): Locator {
    return this.#page.getByRole("group", { name: "Requests" }).getByRole("button", { name: label });
  }

  box(name: string): Locator {
    return this.#page.locator(".canvas").getByTitle(name, { exact: true });
  }

  /** Where to click or tap a box. Its middle may be a row of data. */
  name(box: string): Locator {
    return this.box(box).locator(".name");
  }

  /** The steps of the request that is being traced. */
  steps(): Locator {
    return this.#page.getByRole("list", { name: "Steps" }).getByRole("button");
  }

  /** The column of Review, with the open challenge or the result. */
  challenges(): Locator {
    return this.#page.getByRole("region", { name: "Challenges" });
  }

  /** The title and the state of the open challenge. */
  openChallenge(): Locator {
    return this.#page.locator(".challenge-card > header");
  }

  tray(): Locator {
    return this.#page.getByRole("region", { name: "Evidence" });
  }

  /** An option or an action of the editor, found by its title. Its accessible name also includes a description. */
  option(text: string): Locator {
    return this.#page
      .getByRole("region", { name: "Editor" })
      .getByRole("button")
      .filter({ has: this.#page.getByText(text, { exact: true }) });
  }

  /** Dispatches the click directly on the arrow, because the center of its bounding box may be off its line. */
  async clickArrow(from: string, to: string): Promise<void> {
    const line = this.#page.getByLabel(`${from} calls ${to}`).locator(".arrow-target");
    await line.dispatchEvent("click");
  }

  /** The names of the boxes that the column, the tray or the top bar overlaps, or the canvas cuts off. */
  coveredBoxes(): Promise<string[]> {
    return this.#page.evaluate(COVERED_BOXES);
  }

  /** Picks a command or a link of the More menu. */
  async choose(name: string): Promise<void> {
    const menu = this.#page.locator(".more-menu");
    await this.#buttonIn(menu, "More").click();
    await this.#buttonIn(menu, name)
      .or(menu.getByRole("link", { name, exact: true }))
      .click();
  }

  /** In Draw, adds a box after the selected one. Only a store takes rows of data. */
  async add(kind: string, name = kind, ...rows: readonly string[]): Promise<void> {
    await this.kind(kind).click();
    await this.field("Name").fill(name);
    await this.#page.keyboard.press("Enter");
    const data = this.field("Data in");
    if (rows.length > 0) {
      await data.fill(rows.join(", "));
      await data.press("Enter");
    }
    if (await data.isVisible()) await data.press("Escape");
  }

  /** In Draw, fills these fields of a box's details, by their labels. */
  async describe(box: string, fields: Readonly<Record<string, string>>): Promise<void> {
    await this.name(box).click();
    await this.button("Details").click();
    for (const [label, text] of Object.entries(fields)) await this.field(label).fill(text);
    await this.#page.keyboard.press("Escape");
  }

  /** In Trace, clicks boxes and the buttons of their rows in turn, such as `read links in Cache`. */
  async trace(...clicks: readonly string[]): Promise<void> {
    for (const name of clicks) await this.name(name).or(this.button(name)).click();
  }

  /** In a mock interview, leaves a note for the report. */
  async note(text: string): Promise<void> {
    await this.#page
      .getByLabel("Interview", { exact: true })
      .getByRole("button", { name: "Note" })
      .click();
    await this.field("Your note").fill(text);
    await this.#page.keyboard.press("Enter");
  }

  /** Presses Tab until the control has focus. Unlike `focus`, this proves that the keyboard can reach it. */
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

  /**
   * Checks that the page's result matches the CLI's grade of this file. The page must already show its result. A
   * worksheet with a board gets points only once it passes.
   */
  async expectTerminalGrade(name: string): Promise<void> {
    const { stdout } = await runCli(this.#folder, ["worksheet", "grade", name, "--json"]);
    const report = JSON.parse(stdout);
    await expectText(this.#page.locator(".review-result")).toContain(
      hasScore(report)
        ? `${Math.round(10 * report.total.points) / 10} of ${report.total.of}${shortVerdictText(report)}`
        : "You get a score once the worksheet passes.",
    );
  }

  /** Saves the worksheet, which must get this name, and returns its text. */
  async save(name: string): Promise<string> {
    expect(await this.download(() => this.#page.keyboard.press("Control+s"))).toBe(name);
    return readFileSync(join(this.#folder, name), "utf8");
  }

  #buttonIn(place: Locator, name: string | RegExp): Locator {
    return place.getByRole("button", { name, exact: true });
  }
}
