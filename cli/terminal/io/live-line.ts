import type { CliContext } from "../../context.ts";
import { truncate } from "../../ui/text/fit.ts";
import { isPlain } from "../../ui/text/marks.ts";
import { textWidth } from "../../ui/text/style.ts";

/** A status line on stderr: overwritten in place on a terminal, silent elsewhere. */
export class LiveLine {
  readonly #ctx: CliContext;
  #shown = "";
  #last = "";

  constructor(ctx: CliContext) {
    this.#ctx = ctx;
  }

  show(text: string): void {
    if (!this.#ctx.stderrIsTty || text === this.#shown) return;
    if (text === this.#last) return;
    if (isPlain()) {
      // Screen readers repeat an overwritten line, or skip it.
      this.#ctx.stderr.write(`${text}\n`);
      this.#last = text;
      return;
    }
    this.clear();
    this.#shown = truncate(text, this.#ctx.columns - 1);
    this.#ctx.stderr.write(this.#shown);
  }

  clear(): void {
    if (this.#shown === "") return;
    this.#ctx.stderr.write(`\r${" ".repeat(textWidth(this.#shown))}\r`);
    this.#shown = "";
  }
}
