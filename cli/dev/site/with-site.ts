import { execFileSync } from "node:child_process";
import { join } from "node:path";
import type { Browser } from "playwright-core";
import { makeScratchFolder, removeScratchFolder } from "../../../graders/files/scratch-folder.ts";
import { BUILT } from "../../../graders/katas/catalog/paths.ts";
import { launchBrowser } from "./launch-browser.ts";
import { serveFolder, type StaticHost } from "./static-host.ts";

/** Exports the site from an empty workspace, and serves it to a browser while `work` runs. */
export async function withSite(
  work: (site: { browser: Browser; host: StaticHost; cwd: string }) => Promise<void>,
): Promise<void> {
  const cwd = makeScratchFolder("site");
  execFileSync(process.execPath, [BUILT.main, "open", "--export", "site"], { cwd });
  const [browser, host] = [await launchBrowser(), await serveFolder(join(cwd, "site"))];
  try {
    await work({ browser, host, cwd });
  } finally {
    await browser.close();
    await host.close();
    removeScratchFolder(cwd);
  }
}
