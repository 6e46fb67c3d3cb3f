/** Shares below this are treated as rounding errors. */
export const NEGLIGIBLE = 1e-9;

/** The shares of calls that succeed, get an error or time out. Mutable, because garbage collection would dominate a run. */
export class Outcome {
  /** The share that succeeds, and their mean time. */
  ok = 1;
  okSeconds = 0;
  /** The share that gets an error, and their mean time. */
  errors = 0;
  errorSeconds = 0;
  /** The share that would succeed twice in a row. It exceeds `ok` squared if only one branch fails. */
  okTwice = 1;

  get late(): number {
    const late = 1 - this.ok - this.errors;
    return late > NEGLIGIBLE ? late : 0;
  }

  /** The share of failed calls whose retry fails too. A retry of a cache miss is another miss. */
  get failingAgain(): number {
    const failing = 1 - this.ok;
    if (failing < NEGLIGIBLE) return 0;
    return Math.min(1, Math.max(failing, 1 - (this.ok - this.okTwice) / failing));
  }
}

export const REFUSAL: Readonly<Outcome> = Object.assign(new Outcome(), {
  ok: 0,
  okTwice: 0,
  errors: 1,
});
