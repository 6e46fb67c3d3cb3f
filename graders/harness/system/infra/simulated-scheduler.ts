import type { Scheduler } from "../../../kit/ports.ts";
import { TIMER } from "../cause.ts";
import type { Instance } from "../instance.ts";
import type { Wiring } from "./wiring.ts";

const TIMERS_PER_CALL = 2;

/** The clock and the timers of all instances. */
export class SimulatedScheduler {
  readonly #wiring: Wiring;
  #started = 0;

  constructor(wiring: Wiring) {
    this.#wiring = wiring;
  }

  clientOf(instance: Instance): Scheduler {
    const { runtime } = this.#wiring;
    const { loop } = runtime;
    const maxTimers = TIMERS_PER_CALL * runtime.model.maxCalls;
    return {
      now: () => runtime.clockMs,
      after: (delayMs, callback) => {
        const { cause } = runtime;
        this.#started += 1;
        if (this.#started > maxTimers && !runtime.isLive) {
          const expected = `at most ${maxTimers.toLocaleString("en")} in one run`;
          const actual = `more, the last of them for ${delayMs} ms, from ${cause.origin}`;
          runtime.failOnFlood("the number of timers", expected, actual);
        }
        let isPending = true;
        const end = (): void => {
          if (isPending) instance.timers -= 1;
          isPending = false;
          cancel();
        };
        instance.timers += 1;
        // As with setTimeout, a timer takes at least 1 ms.
        const cancel = loop.afterOnClock(Math.max(1, delayMs), () => {
          end();
          instance.enter(cause.isOpen ? cause : TIMER, callback);
        });
        return end;
      },
    };
  }
}
