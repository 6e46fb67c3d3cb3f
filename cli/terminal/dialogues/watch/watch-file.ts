import { statSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { watch, type FSWatcher } from "chokidar";
import { TEST_FILE } from "../../../../graders/records/index.ts";

/** A write is complete once the file's size has been stable for this long. */
const STABLE_MS = 40;
/** How often the file is checked directly, in case the system sends no events. */
const CHECK_INTERVAL_MS = 1_500;
const POLL_MS = 300;

export interface FileEvents {
  /** The attempt or a sibling file was written, replaced or restored. */
  onSave(): void;
  onGone(): void;
  /** The file changed without an event, so it is polled from now on. */
  onPolling(): void;
}

/**
 * Watches an attempt and its sibling files. It survives atomic saves, renames and deletion, and
 * falls back to polling if the system sends no events (network drives, some containers).
 */
export class FileWatch {
  readonly #file: string;
  readonly #events: FileEvents;
  readonly #checkTimer: NodeJS.Timeout;
  #watcher: FSWatcher;
  #isPolling = false;
  /** The file's state at the last event. */
  #known: string;
  /** The file's state at the last direct check. */
  #seen = "";

  constructor(file: string, events: FileEvents, polls = false) {
    this.#file = resolve(file);
    this.#events = events;
    this.#known = stateOf(this.#file);
    this.#isPolling = polls;
    this.#watcher = this.#open();
    this.#checkTimer = setInterval(() => this.#checkDirectly(), CHECK_INTERVAL_MS);
  }

  async close(): Promise<void> {
    clearInterval(this.#checkTimer);
    await this.#watcher.close();
  }

  /** For tests: waits for the first scan of the folder. A change during that scan sends no event. */
  async whenReady(): Promise<void> {
    await new Promise<void>((resolve) => this.#watcher.once("ready", resolve));
  }

  /** For tests: simulates a drive that sends no events. */
  async stopEvents(): Promise<void> {
    await this.#watcher.close();
  }

  #open(): FSWatcher {
    const watcher = watch(dirname(this.#file), {
      ignoreInitial: true,
      depth: 3,
      usePolling: this.#isPolling,
      interval: POLL_MS,
      awaitWriteFinish: { stabilityThreshold: STABLE_MS, pollInterval: STABLE_MS / 2 },
      ignored: (path, stats) =>
        stats?.isFile() === true && (!/\.([cm]?ts|py)$/.test(path) || TEST_FILE.test(path)),
    });
    const saved = (): void => this.#report("save");
    watcher.on("add", saved).on("change", saved);
    watcher.on("unlink", (path) => {
      if (resolve(path) === this.#file) this.#report("gone");
    });
    watcher.on("error", () => {}); // If the folder is deleted, the direct check recovers.
    return watcher;
  }

  #report(what: "save" | "gone"): void {
    this.#known = stateOf(this.#file);
    if (what === "gone" && this.#known === GONE) this.#events.onGone();
    else if (what === "save") this.#events.onSave();
  }

  /** Detects a change whose event never arrived. */
  #checkDirectly(): void {
    const now = stateOf(this.#file);
    const before = this.#seen;
    this.#seen = now;
    // The event may still be on its way, so a change counts only on the second check.
    if (now === this.#known || now !== before) return;
    this.#known = now;
    if (now === GONE) return this.#events.onGone();
    if (!this.#isPolling) {
      this.#isPolling = true;
      void this.#watcher.close();
      this.#watcher = this.#open();
      this.#events.onPolling();
    }
    this.#events.onSave();
  }
}

const GONE = "gone";

function stateOf(file: string): string {
  const stats = statSync(file, { throwIfNoEntry: false });
  return stats === undefined ? GONE : `${stats.mtimeMs} ${stats.size} ${stats.ino}`;
}
