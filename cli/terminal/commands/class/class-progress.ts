import type { CliContext } from "../../../context.ts";
import { LiveLine } from "../../io/live-line.ts";
import { isPlain } from "../../../ui/text/marks.ts";

const LOG_LINES = 10;

/**
 * Reports a step's progress and remaining time on stderr: as a live line on a terminal, otherwise
 * as a few log lines.
 */
export class ClassProgress {
  readonly #ctx: CliContext;
  readonly #line: LiveLine;
  readonly #step: string;
  readonly #total: number;
  readonly #startedMs: number;
  #done = 0;

  constructor(ctx: CliContext, step: string, total: number) {
    this.#ctx = ctx;
    this.#line = new LiveLine(ctx);
    this.#step = step;
    this.#total = total;
    this.#startedMs = ctx.now().getTime();
    this.#line.show(`${step}: 0 of ${total}`);
  }

  advance(): void {
    this.#done += 1;
    const count = `${this.#step}: ${this.#done} of ${this.#total}`;
    const elapsedMs = this.#ctx.now().getTime() - this.#startedMs;
    const remainingMs = (elapsedMs / this.#done) * (this.#total - this.#done);
    const text = `${count}, about ${formatDuration(remainingMs)} left`;
    if (this.#done === this.#total) {
      this.clear();
      this.#ctx.stderr.write(`${count} in ${formatDuration(elapsedMs)}\n`);
    } else if (this.#ctx.stderrIsTty && !isPlain()) this.#line.show(text);
    else if (this.#done % Math.max(LOG_LINES, Math.ceil(this.#total / LOG_LINES)) === 0)
      this.#ctx.stderr.write(`${text}\n`);
  }

  clear(): void {
    this.#line.clear();
  }
}

function formatDuration(ms: number): string {
  const seconds = Math.ceil(ms / 1_000);
  return seconds < 120 ? `${seconds} s` : `${Math.round(seconds / 60)} min`;
}
