import { type BoxUse, type Calculation, usesOf } from "../../calculate/calculation.ts";
import { type Loads, loadsOf } from "../../calculate/load.ts";
import { isSized } from "../../design/design.ts";
import type { DesignVerdict } from "./design-verdict.ts";

const MAX_TIMES = 1e6;
const MAX_STEPS = 8;
const FULL = 0.999;

/**
 * Finds which of the candidate's sized boxes overloads first as traffic grows, or undefined if none does. Iterates by
 * linear extrapolation, because batched writes do not grow with the traffic.
 */
export function weakestBox(calculation: Calculation): DesignVerdict["weakest"] {
  const sized = (loads: Loads): BoxUse[] =>
    usesOf(calculation, loads).filter(({ box }) => isSized(box));
  let before = { times: 0, uses: [] as BoxUse[] };
  let now = { times: 1, uses: sized(calculation.loads.peak) };
  const fullAt = ({ box, use }: BoxUse): number => {
    const growth = use.share - (before.uses.find((it) => it.box === box)?.use.share ?? 0);
    return now.times + ((1 - use.share) * (now.times - before.times)) / Math.max(0, growth);
  };
  for (let step = 0; ; step += 1) {
    const [fullest] = now.uses;
    if (fullest === undefined) return undefined;
    const { box, use } = fullest;
    if (use.share >= FULL || now.times === MAX_TIMES || step === MAX_STEPS) {
      const atPeakTimes = now.times / use.share;
      return atPeakTimes < MAX_TIMES ? { box: box.name, atPeakTimes } : undefined;
    }
    const times = Math.min(MAX_TIMES, ...now.uses.map(fullAt));
    before = now;
    now = { times, uses: sized(loadsOf(calculation.blueprint, { trafficTimes: times })) };
  }
}
