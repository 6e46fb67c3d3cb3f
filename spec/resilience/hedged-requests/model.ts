/** A naive `hedge`, which never cancels a timer, and a budget that only adds up. */
import type * as Stub from "../../../katas/resilience/hedged-requests/stub.ts";

export function naiveHedge(
  [...replicas]: readonly string[],
  attempt: Stub.Attempt<unknown>,
  { scheduler, delayMs, budget, isFatal }: Stub.HedgeOptions,
): Promise<Stub.Hedged<unknown>> {
  const tries: { controller: AbortController; isRunning: boolean; error?: unknown }[] = [];
  let [isSettled, turn] = [false, 0];
  return new Promise((resolve, reject) => {
    const settle = (how: () => void): void => {
      if (isSettled) return;
      isSettled = true;
      for (const { controller, isRunning } of tries) if (isRunning) controller.abort();
      how();
    };
    const isWaiting = (): boolean => tries.some(({ isRunning }) => isRunning);
    const next = (): void => {
      if (isSettled) return;
      const thisTurn = (turn += 1);
      const replica = replicas[tries.length];
      if (replica !== undefined && (tries.length === 0 || (budget?.tryTake() ?? true))) {
        void launch(replica);
        scheduler.after(delayMs, () => turn === thisTurn && next());
      } else if (!isWaiting()) {
        settle(() => reject(new AggregateError(tries.map(({ error }) => error))));
      }
    };
    const launch = async (replica: string): Promise<void> => {
      const it: (typeof tries)[number] = { controller: new AbortController(), isRunning: true };
      tries.push(it);
      try {
        const value = await (async () => attempt(replica, it.controller.signal))();
        it.isRunning = false;
        settle(() => resolve({ value, replica, launched: tries.length }));
      } catch (error) {
        Object.assign(it, { isRunning: false, error });
        if (isFatal?.(error)) settle(() => reject(error));
        else if (!isWaiting()) next();
      }
    };
    budget?.onRequest();
    next();
  });
}

export class NaiveBudget {
  readonly #options: Stub.RatioOptions;
  #earnedPercent: number;
  #spent = 0;

  constructor(options: Stub.RatioOptions) {
    this.#options = options;
    this.#earnedPercent = options.burst * 100;
  }

  onRequest(): void {
    const { percent, burst } = this.#options;
    this.#earnedPercent = Math.min(this.#earnedPercent + percent, (this.#spent + burst) * 100);
  }

  tryTake(): boolean {
    const isGranted = this.#spent < Math.floor(this.#earnedPercent / 100);
    if (isGranted) this.#spent += 1;
    return isGranted;
  }
}
