import type { CliContext } from "../../context.ts";
import { LiveLine } from "./live-line.ts";

const BAR_WIDTH = 12;

/** Shows the progress and the current steps of a multi-kata verification on stderr. */
export class BatchProgress {
  readonly #line: LiveLine;
  readonly #total: number;
  readonly #steps = new Map<string, string>();
  #done = 0;

  constructor(ctx: CliContext, total: number) {
    this.#line = new LiveLine(ctx);
    this.#total = total;
  }

  step(slug: string, step: string): void {
    this.#steps.set(slug, step);
    this.#show();
  }

  finished(slug: string): void {
    this.#steps.delete(slug);
    this.#done += 1;
  }

  clear(): void {
    this.#line.clear();
  }

  #show(): void {
    const filled = Math.round((BAR_WIDTH * this.#done) / this.#total);
    const bar = `[${"#".repeat(filled)}${".".repeat(BAR_WIDTH - filled)}] ${this.#done}/${this.#total}`;
    const steps = [...this.#steps].map(([slug, step]) => `${slug}: ${step}`);
    this.#line.show(`${this.#total > 1 ? `${bar}  ` : ""}${steps.slice(-2).join("  ")}`);
  }
}
