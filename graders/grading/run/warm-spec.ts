import { dirname } from "node:path";
import type { Kata } from "../../content/model/kata.ts";
import { SpareWorker } from "./spare-worker.ts";
import { SpecHost } from "./spec-host.ts";

/**
 * Caches what consecutive grades of one attempt share: the transformed spec, and a worker that is
 * already started. Close it after the last grade.
 */
export class WarmSpec {
  #spare: SpareWorker | undefined;
  #served: { readonly files: string; readonly host: Promise<SpecHost> } | undefined;

  /** The prepared worker, if there is one and it is still alive. */
  takeWorker(): SpareWorker | undefined {
    const spare = this.#spare;
    this.#spare = undefined;
    return spare?.isAlive === true ? spare : undefined;
  }

  /** Starts a worker for the next grade. */
  prepareWorker(): void {
    this.#spare ??= new SpareWorker();
  }

  /**
   * Reuses the host if the spec and subjects are the same, or opens a new one. Subjects are reread.
   */
  async hostFor(
    kata: Pick<Kata, "root" | "paths">,
    subjectFiles: readonly string[],
  ): Promise<SpecHost> {
    const files = [kata.paths.spec, ...new Set(subjectFiles)].join("\n");
    const before = await this.#served?.host.catch(() => undefined);
    if (this.#served?.files !== files || before === undefined || before.isSpent) {
      this.#served = { files, host: SpecHost.open(kata, subjectFiles) };
      await before?.close();
    }
    const host = await this.#served.host;
    for (const folder of new Set(subjectFiles.map((file) => dirname(file)))) {
      host.forgetBelow(folder);
    }
    return host;
  }

  /** Stops the spare worker and the host. */
  async close(): Promise<void> {
    this.takeWorker()?.end();
    const served = this.#served;
    this.#served = undefined;
    await (await served?.host.catch(() => undefined))?.close();
  }
}
