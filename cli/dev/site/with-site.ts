import { execFileSync } from "node:child_process";
import { join } from "node:path";
import type { Browser } from "playwright-core";
import { makeScratchFolder, removeScratchFolder } from "../../../graders/files/scratch-folder.ts";
import { BUILT } from "../../../graders/katas/catalog/paths.ts";
import { launchBrowser } from "./launch-browser.ts";
import { serveFolder, type StaticHost } from "./static-host.ts";

interface HostedSite {
  readonly host: StaticHost;
  /** The workspace, with the site in its folder `site`. */
  readonly cwd: string;
}

/** Exports the site from an empty workspace, and serves it while `work` runs. */
export async function withHostedSite(work: (site: HostedSite) => Promise<void>): Promise<void> {
  const cwd = makeScratchFolder("site");
  execFileSync(process.execPath, [BUILT.main, "open", "--export", "site"], { cwd });
  const host = await serveFolder(join(cwd, "site"));
  try {
    await work({ host, cwd });
  } finally {
    await host.close();
    removeScratchFolder(cwd);
  }
}

/** Like `withHostedSite`, with a browser. */
export function withSite(
  work: (site: HostedSite & { browser: Browser }) => Promise<void>,
): Promise<void> {
  return withHostedSite(async (site) => {
    const browser = await launchBrowser();
    try {
      await work({ ...site, browser });
    } finally {
      await browser.close();
    }
  });
}
