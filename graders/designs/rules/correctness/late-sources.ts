import type { Plan, Route } from "../../calculate/plan.ts";
import { type Fault, gate } from "../check.ts";
import { unlessExempt } from "./conditions.ts";
import { timerSeconds } from "./late-steps.ts";

/** Data that must be fresh is no fresher than the timer that writes it, however soon its copies expire. */
export function lateSources(plan: Plan, { hops }: Route): Fault[] {
  const reads = hops.filter(({ verb }) => verb === "read");
  const writes = plan.routes
    .flatMap((route) => route.hops)
    .filter(({ verb, branch }) => verb === "write" && branch === "always");
  return [...new Set(reads.map(({ name }) => name))].flatMap((name) => {
    const { fresh } = plan.data(name);
    const sources = writes.filter(
      (write) => write.name === name && reads.some((it) => it.name === name && it.to === write.to),
    );
    const [quickest] = sources.toSorted((a, b) => timerSeconds(a) - timerSeconds(b));
    const isRebuilt = reads.some((it) => it.name === name && plan.fallbackOf(it) === "rebuild");
    if (
      fresh === undefined ||
      quickest === undefined ||
      isRebuilt ||
      plan.sketched.some((id) => fresh.after.includes(id))
    )
      return [];
    const [age, limit] = [timerSeconds(quickest), plan.value(fresh.within)];
    const params = { box: quickest.to.name, data: name, everySeconds: age, limitSeconds: limit };
    // Data that comes from elsewhere may well be current, whatever else a job writes.
    const isLate =
      age > plan.edition.thresholds.delay * limit &&
      (fresh.after.length > 0 || plan.data(name).writtenBy.length > 0);
    return unlessExempt(
      plan,
      fresh.unless,
      isLate ? [gate({ rule: "source-too-slow", params }, quickest)] : [],
    );
  });
}
