import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Locator } from "playwright-core";
import { describe, expect } from "vitest";
import { PACKAGE_ROOT } from "../../../graders/files/package-root.ts";
import { participantId } from "../../../graders/model/index.ts";
import { startSession } from "../../../graders/rounds/design/start-session.ts";
import { IN_BROWSER, test } from "./chromium.ts";
import { awkwardFolder } from "./run-cli.ts";
import { screenWords } from "./screen-words.ts";
import { seriousFaults } from "./serious-faults.ts";
import { SAFE, TAG, expectText, openBoard } from "./whiteboard-page.ts";
import { loadSystem } from "../../../graders/designs/authoring/open/load-system.ts";

const MAX_BYTES = 1_510_000;
const FILE = "url-shortener.md";
const ESTIMATES = ["40/s", "6 TB", "35 GB", "", "12K/s"];
const MAX_WORDS = 100;

describe("steps on the whiteboard", IN_BROWSER, () => {
  const folder = awkwardFolder();

  test.afterEach(({ page }) => page.evaluate("localStorage.clear()"));

  test("the mouse draws and traces a design on a small page that fetches nothing", async ({
    page,
  }) => {
    const board = await openBoard(page, folder, "url-shortener");
    const html = readFileSync(join(folder, "page.html"));
    expect(html.length).toBeLessThan(MAX_BYTES);
    expect(html.toString()).toMatch(/default-src 'none'[^]*--- @xyflow\/react [^]*--- react-dom /);
    await board.button("Start drawing").click();
    await board
      .kind("Service")
      .dragTo(page.locator(".canvas"), { targetPosition: { x: 900, y: 360 } });
    await page.keyboard.press("Enter");
    await page
      .locator(".react-flow__node:has([data-box=Client]) .source")
      .dragTo(board.box("Service"));
    await board.add("Database", TAG, "links", "clicks");
    await board.choose("Tidy up");

    await board.button("Trace requests").click();
    await board.request("Follow a link").click();
    await board.trace(`read links in ${TAG}`);
    await board.trace(`write clicks in ${TAG}`);
    await board.steps().last().click();
    await page.getByRole("group", { name: "Add a clause" }).getByText("More").click();
    await board.option("Do not wait for it").click();
    await page.keyboard.type("on a timer\n");
    expect(await seriousFaults(page)).toEqual([]);
    await board.button("10s").click();
    await board.button("Done").click();
    await board.button(/^Add a request/).click();
    await board.button(/^Delete a link/).click();
    await board.button(`delete links in ${TAG}`).press("Enter");

    expect(await page.evaluate(SAFE)).toEqual(["safe", 2]);
    expect(await page.evaluate("performance.getEntriesByType('resource').length")).toBe(0);
    expect(await board.save(FILE)).toContain(
      `loop every 10s\n    Service-)${participantId(TAG)}: write clicks`,
    );
  });

  test("keys alone scope, draw, trace and review, on screens that are short and accessible", async ({
    page,
  }) => {
    const board = await openBoard(page, folder, "url-shortener");
    const { keyboard } = page;
    const press = async (control: Locator) => {
      await board.tabTo(control);
      await keyboard.press("Enter");
    };
    const checkScreen = async (part?: string) => {
      const words = await screenWords(page, part);
      expect(words.length, words.join(" ")).toBeLessThanOrEqual(MAX_WORDS);
      expect(await seriousFaults(page)).toEqual([]);
    };

    await board.tabTo(page.locator(".estimate input").first());
    await checkScreen();
    for (const figure of ESTIMATES) await keyboard.type(`${figure}\n`);
    await keyboard.press("Enter");

    await board.kind("Service").waitFor();
    await keyboard.type("/Web service\n/Redis\nlinks\n/Postgres\nlinks\nclicks\n\n");
    await board.tabTo(board.box("Redis"));
    await keyboard.press("ArrowRight");
    await keyboard.press("Delete");
    await expect.poll(() => page.locator(".box").count()).toBe(3);
    await keyboard.press("Control+z");
    await board.box("Redis").waitFor();
    await checkScreen();

    await press(board.button("Trace requests"));
    await press(board.button("write links in Postgres"));
    await press(board.button("Next request"));
    for (const name of [
      "read links in Redis",
      "read links in Postgres",
      "write clicks in Postgres",
    ])
      await press(board.button(name));
    await checkScreen();

    await press(page.locator(".next-slot").getByRole("button", { name: "Review" }));
    await board.openChallenge().waitFor();
    // The list and the evidence stay in view, but only the open challenge has to be read.
    await checkScreen(".challenge-card");
    await press(board.button("Describe this step"));
    await press(board.option("with a short random ID"));
    await checkScreen(".editor-tray");
    await keyboard.type("two w\n");
    await press(board.option("only if absent"));
    await keyboard.press("Control+Enter");
    await expectText(board.tray()).toContain("The result depends on your answer");
    await press(board.button("Next"));
    await press(board.button("key"));
    await expectText(board.challenges()).toContain("rejects a taken ID");
    await page.emulateMedia({ colorScheme: "dark" });
    await checkScreen(".challenge-card");
    await page.emulateMedia({ colorScheme: "light" });

    await press(board.stage("Defend"));
    await board.button("Show our points").waitFor();
    await checkScreen();

    await page.reload();
    await expectText(page.locator(".status")).toBe("Restored your draft.");
    expect(await board.save(FILE)).toMatch(
      /\n-?\d+ -?\d+ Redis\n[^]*Client->>Web service: call \/\/ redirect\n  Web service->>Redis: read links\n/,
    );
  });

  test("an older draft and its round outlive work on a new sheet", async ({ page }) => {
    const board = await openBoard(page, folder, "url-shortener");
    const old = readFileSync(
      join(PACKAGE_ROOT, "cli/dev/e2e/released/0.3.0/practice/worksheets", FILE),
      "utf8",
    );
    await page.evaluate(`localStorage.setItem("kata-draft:${FILE}:old", ${JSON.stringify(old)})`);
    await board.stage("Draw").click();
    await board.add("Service");
    expect(await board.save(FILE)).toContain("| Service |");
    await board.choose("New");
    await page.reload();
    await board.button("Open your other draft").click();
    expect(await board.save(FILE)).toBe(old.replace("kata-worksheet: 2", "kata-worksheet: 3"));

    const setup = { minutes: 45, level: "mid", role: "solo", seed: 1, overrides: {} } as const;
    const { events } = startSession(loadSystem(PACKAGE_ROOT, "url-shortener"), setup);
    await page.evaluate(
      `localStorage.setItem("kata-round:${FILE}:3", ${JSON.stringify(JSON.stringify(events))})`,
    );
    await board.choose("New");
    await page.reload();
    await board.button("Open your other draft").click();
    await expectText(page.getByRole("timer")).toContain("Requirements");
  });
});
