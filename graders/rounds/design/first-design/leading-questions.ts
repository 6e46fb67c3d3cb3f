import { familyOf } from "../../../designs/rules/look-up.ts";
import { type Probe, subjectOf } from "../probes/probe.ts";

/** These ask what a line means, for a table or an operation, or for a size. They name no danger. */
const NEUTRAL = ["reading", "exact", "part", "sizes"];

/** Whether a question names a danger, or offers a cure among its choices. */
export function isLeading(probe: Probe): boolean {
  if (probe.topic !== "silence") return probe.topic === "weakness" || probe.topic === "talk";
  const family = familyOf(subjectOf(probe));
  // Without choices, it only asks for the request's missing steps.
  return family === "request" ? probe.options !== undefined : !NEUTRAL.includes(family);
}
