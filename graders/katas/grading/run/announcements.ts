import type { SpecRecord } from "../../../model/outcome.ts";

const MAX_STEPS = 12;

/** What a subject was doing, according to the worker's announcements. */
export class Announcements {
  input: string | undefined;
  /** The last calls that returned, and how many there were before them. */
  readonly steps: string[] = [];
  earlierSteps = 0;
  readonly #open: string[] = [];

  /** The last call that has not returned. Node handlers never announce their return. */
  get openCall(): string | undefined {
    return this.#open.at(-1);
  }

  add(record: Extract<SpecRecord, { t: "input" | "call" | "returned" }>): void {
    if (record.t === "input") this.input = record.input;
    else if (record.t === "call") this.#open.push(record.call);
    else {
      const call = this.#open.pop();
      if (record.isStep && call !== undefined) this.steps.push(call);
      this.earlierSteps += this.steps.splice(0, this.steps.length - MAX_STEPS).length;
    }
  }
}
