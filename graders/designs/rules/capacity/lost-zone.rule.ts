import { type Calculation, usesOf } from "../../calculate/calculation.ts";
import { sizeWithoutZone } from "../../calculate/use.ts";
import type { Message } from "../../text/message.ts";
import type { Check } from "../check.ts";
import { defineMessage, type Rule } from "../rule.ts";
import {
  EXAMPLE_OVERLOAD,
  newOverloads,
  type Overload,
  overloaded,
  overloadFault,
  overloadsAtPeak,
} from "./overload.ts";

const MESSAGES = {
  "overloaded-without-zone": defineMessage({
    skill: "replication",
    isAboutSize: true,
    word: (load: Overload): Message => ({
      what: overloaded(load),
      why: "An availability zone (a data center) takes a third of the machines with it when it fails, and the rest must still carry the peak.",
      hint: "Add machines or replicas until the box can lose a third of them.",
      lesson: "sizing",
    }),
    examples: [EXAMPLE_OVERLOAD],
  }),
  "overloaded-with-all-zones": defineMessage({
    word: (p: { box: string }): Message => ({
      what: `${p.box} is overloaded even while all three availability zones (data centers) are running.`,
      why: "It has no spare capacity to take over from a zone that fails.",
      hint: "First give it enough capacity for the normal peak.",
      lesson: "sizing",
    }),
    examples: [{ box: "DB" }],
  }),
};

export const LOST_ZONE_RULE: Rule<typeof MESSAGES> = {
  title: "The design survives the loss of an availability zone",
  since: 1,
  stage: "load",
  check: checkZoneLoss,
  messages: MESSAGES,
  checks: {
    zone: {
      tests: "One of three availability zones fails.",
      comparison: { isEvent: true, dependsOnSizes: true, isOnTopOfPeak: true },
      evidence: { skill: "replication", needsSizes: true },
      interview: {
        order: 160,
        scene:
          "One of your three availability zones goes dark at peak. Which box is overloaded now",
        asksForBox: true,
        hint: "What is left has to carry half as much again, or twice as much if there were only two replicas.",
        worked:
          "Buy the headroom before the failure: with three availability zones, run each box under two thirds at peak, or under half if it has only two or four machines or replicas. Scaling out afterward takes minutes, and everybody else is asking for machines too.",
        gap: "Headroom",
        lesson: "operations",
        katas: ["availability-math"],
      },
    },
  },
};

/** A third of each box's machines fail at the peak. */
export function checkZoneLoss(calculation: Calculation): Check {
  const withoutZone = usesOf(calculation, calculation.loads.peak, sizeWithoutZone);
  const faults = newOverloads(calculation, withoutZone).map((it) =>
    overloadFault("overloaded-without-zone", it),
  );
  const [worst] = overloadsAtPeak(calculation);
  if (worst !== undefined) {
    const { name: box, line } = worst.box;
    faults.push({ rule: "overloaded-with-all-zones", params: { box }, isGate: false, line, box });
  }
  return { id: "zone", label: "One of three availability zones fails", weight: 10, faults };
}
