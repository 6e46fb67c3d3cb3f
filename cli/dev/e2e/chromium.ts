import { type Browser, chromium, type Page } from "playwright-core";
import { test as plainTest } from "vitest";
import { findChromium } from "../find-chromium.ts";
import { launchFirefox } from "../site/launch-browser.ts";

const DISABLED_FEATURES = [
  // These load pages that nobody sees into every new window, which takes longer than most tests.
  "WebUIOmniboxPopup",
  "WebUIOmniboxAimPopup",
  "SpareRendererForSitePerProcess",
  // These make every navigation set up a new frame or process.
  "BackForwardCache",
  "RenderDocument",
  // This list replaces Playwright's, so it repeats what disturbs automation or uses the network.
  "AvoidUnnecessaryBeforeUnloadCheckSync",
  "DestroyProfileOnBrowserClose",
  "PaintHolding",
  "AimEnabled",
  "MediaRouter",
  "NetworkTimeServiceQuerying",
  "OptimizationHints",
  "PreconnectToSearch",
];
const EXECUTABLE = findChromium();

export const HAS_CHROMIUM: boolean = EXECUTABLE !== undefined;

/** For `expect.poll`, whose own limit of a second is too short on a busy machine. */
export const PATIENTLY: { readonly timeout: number } = { timeout: 30_000 };

interface Fixtures {
  $worker: { browser: Browser };
  /** A new page takes as long as a short test, so the tests of a file take turns with one. */
  $file: { page: Page };
  /** For a test that runs beside others. */
  $test: { ownPage: Page };
}

/** A test that may ask for a page. The tests of a worker share one Chromium. */
export const test = plainTest.extend<Fixtures>({
  browser: [
    // oxlint-disable-next-line no-empty-pattern -- vitest reads a fixture's needs from this pattern
    async ({}, use) => {
      if (EXECUTABLE === undefined) throw new Error("skip this test unless HAS_CHROMIUM");
      const browser = await (launchFirefox() ??
        chromium.launch({
          executablePath: EXECUTABLE,
          args: ["--disable-gpu", `--disable-features=${DISABLED_FEATURES.join(",")}`],
          // A scrollbar takes room, which the tests of narrow windows must allow for.
          ignoreDefaultArgs: ["--hide-scrollbars"],
        }));
      await use(browser);
      await browser.close();
    },
    { scope: "worker" },
  ],
  page: [({ browser }, use) => lendPage(browser, use), { scope: "file" }],
  ownPage: ({ browser }, use) => lendPage(browser, use),
});

async function lendPage(browser: Browser, use: (page: Page) => Promise<void>): Promise<void> {
  const context = await browser.newContext();
  await use(await context.newPage());
  await context.close();
}
