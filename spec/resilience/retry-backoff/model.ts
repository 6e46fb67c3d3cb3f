/** The budget that `RetryBudget` is compared with. */
import type { RetryBudgetOptions } from "../../../katas/resilience/retry-backoff/stub.ts";

export class NaiveBudget {
  tokensMilli: number;
  readonly #options: RetryBudgetOptions;

  constructor(options: RetryBudgetOptions) {
    this.#options = options;
    this.tokensMilli = options.maxTokens * 1_000;
  }

  get allowsRetry(): boolean {
    return this.tokensMilli > this.#options.maxTokens * 500;
  }

  onSuccess(): void {
    const { maxTokens, creditMilli } = this.#options;
    this.tokensMilli = Math.min(this.tokensMilli + creditMilli, maxTokens * 1_000);
  }

  onFailure(): void {
    this.tokensMilli = Math.max(this.tokensMilli - 1_000, 0);
  }
}
