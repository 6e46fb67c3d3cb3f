import type { Fault } from "../../kit/sim/scenario.ts";

/** The faults that `arbScenario` has drawn. It could have drawn shorter ones too, so they may shrink. */
export const drawnFaults: WeakSet<Fault> = new WeakSet();
