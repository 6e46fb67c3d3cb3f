import type { GradeProgress } from "../../../graders/katas/index.ts";
import type { CliContext } from "../../context.ts";
import { LiveLine } from "./live-line.ts";

/** Shows the progress of a grade on stderr. */
export class GradeProgressLine {
  readonly #ctx: CliContext;
  readonly #line: LiveLine;
  #done = 0;

  constructor(ctx: CliContext) {
    this.#ctx = ctx;
    this.#line = new LiveLine(ctx);
  }

  show(progress: GradeProgress): void {
    switch (progress.kind) {
      case "phase":
        this.#line.show(
          progress.phase === "properties" ? "Checking types and loading…" : "Timing…",
        );
        break;
      case "started":
        this.#line.show(`Property ${this.#done + 1}: ${progress.property.id}…`);
        break;
      case "outcome":
        this.#done += 1;
        break;
      case "budget":
        this.#line.show(`Timing ${progress.id} against the reference…`);
        break;
      case "spec-changed":
        this.#line.clear();
        this.#ctx.stderr.write(
          "The spec has changed since this token was made, so it may replay a different input.\n",
        );
        break;
    }
  }

  clear(): void {
    this.#line.clear();
  }
}
