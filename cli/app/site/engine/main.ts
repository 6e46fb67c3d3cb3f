import { sendToPage } from "../engine-messages.ts";
import { installBuffer } from "../install-buffer.ts";
import { mountContents } from "./mount-contents.ts";

/* Entry point of the engine's worker: kata's own code, on a disk in memory. */
installBuffer();
Object.assign(globalThis, { process: { platform: "browser", pid: 1, env: {}, cwd: () => "/" } });
try {
  const contents = mountContents();
  // Some modules read the disk when they load.
  await (await import("./serve-page.ts")).servePage(contents);
} catch (error) {
  sendToPage({ kind: "failed", why: (error as Error).message });
}
