import type { Policy } from "../task/policy-attributes.ts";
import { ancestorsOf, type Hop, isDurableWrite, precedesReply, rootOf } from "./design.ts";

/** Whether a caller repeats this call if it gets no answer. The design's policy applies only to clients. */
export function isResent(
  { from, isRepeated, isHandOff, attributes }: Hop,
  policy?: Policy,
): boolean {
  if (isRepeated === true || attributes.fail === "retry") return true;
  if (policy === undefined || from.kind !== "client" || isHandOff) return false;
  const values = { ...policy, ...attributes };
  return values.retries === undefined ? pacesRetries(values) : Number(values.retries) > 0;
}

/** Whether a resending caller gets no reply until a step is taken, or the message that leads to it is sent. */
export function isCoveredByResend(effect: Hop, policy: Policy | undefined): boolean {
  const message = ancestorsOf(effect).findLast(isDurableWrite);
  if (!isResent(rootOf(effect), policy)) return false;
  if (message?.verb === "send") return precedesReply(message);
  return precedesReply(effect) && !effect.isHandOff;
}

export function pacesRetries({ backoff = "none", budget = "none" }: Policy): boolean {
  return backoff !== "none" || budget !== "none";
}
