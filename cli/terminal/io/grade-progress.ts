import type { GradeProgress } from "../../../graders/katas/index.ts";
import type { CliContext } from "../../context.ts";
import { propertiesSoFar } from "../../ui/grade/standing.ts";
import { MARKS } from "../../ui/text/marks.ts";
import { LiveLine } from "./live-line.ts";

/** Shows the progress of a grade on stderr. */
export class GradeProgressLine {
  readonly #ctx: CliContext;
  readonly #line: LiveLine;
  #done = 0;
  /** The result of the properties. It stays above the status while the budgets run. */
  #result: readonly string[] = [];

  constructor(ctx: CliContext) {
    this.#ctx = ctx;
    this.#line = new LiveLine(ctx);
  }

  show(progress: GradeProgress): void {
    switch (progress.kind) {
      case "phase":
        if (progress.phase === "properties") this.#line.show("Checking types and loading…");
        else {
          const details = propertiesSoFar(progress.report).map((text) => `  ${text}`);
          this.#result = [`${MARKS.good} The main rules hold.`, ...details];
          this.#line.show("Timing…", this.#result);
        }
        break;
      case "started":
        this.#line.show(`Property ${this.#done + 1}: ${progress.property.id}…`);
        break;
      case "outcome":
        this.#done += 1;
        break;
      case "budget":
        this.#line.show(`Timing ${progress.id} against our solution…`, this.#result);
        break;
      case "spec-changed":
        this.#line.clear();
        this.#ctx.stderr.write(
          "The kata has changed since this token was made, so it may replay a different input.\n",
        );
        break;
    }
  }

  clear(): void {
    this.#line.clear();
  }
}
