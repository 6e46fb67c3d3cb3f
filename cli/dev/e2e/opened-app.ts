import type { Page } from "playwright-core";
import { expect, onTestFinished } from "vitest";
import { LiveCli } from "./live-cli.ts";
import { awkwardFolder } from "./run-cli.ts";

/** A running `kata open`, which is stopped when the test ends. */
export interface OpenedApp {
  readonly cli: LiveCli;
  readonly cwd: string;
  /** With the key, and without a page's address. */
  readonly link: string;
  /** The test fails if the page throws, or breaks its content policy. */
  readonly visit: (page: Page, address: string) => Promise<void>;
}

export async function openApp(
  cwd = awkwardFolder(),
  args = ["--port", "0"],
  env = {},
): Promise<OpenedApp> {
  const cli = new LiveCli(cwd, ["open", "--no-browser", ...args], env, "pipes");
  const faults: string[] = [];
  onTestFinished(async () => {
    await cli.stop();
    expect(faults).toEqual([]);
  });
  const link = await cli.read(/http:\S+(?=#)/);
  return {
    cli,
    cwd,
    link,
    async visit(page, address) {
      page.on("pageerror", ({ message }) => faults.push(message));
      page.on("console", (message) => {
        if (message.text().includes("Content Security Policy")) faults.push(message.text());
      });
      await page.goto(`${link}#${address}`);
    },
  };
}
