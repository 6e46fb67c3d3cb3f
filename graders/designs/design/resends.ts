import type { Edition, EditionRange } from "../task/editions/edition.ts";
import { isInForce } from "../task/editions/editions.ts";
import type { Policy } from "../task/policy-attributes.ts";
import {
  ancestorsOf,
  consumerOf,
  type Design,
  type Hop,
  type Path,
  isDurableWrite,
  precedesReply,
  rootOf,
} from "./design.ts";

/** The editions in which the policy's retries cover every step. Earlier, they cover only a keyed request's own steps. */
const ALL_STEPS_RETRIED: EditionRange = { sinceEdition: 4 };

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

/**
 * The policy whose retries may finish a request after a crash. A request that must finish despite crashes has none,
 * since a client's few retries can run out.
 */
export function finishingPolicy(
  { design, edition }: { readonly design: Design; readonly edition: Edition },
  { task, hops }: Path & { readonly task: { readonly mustFollow: readonly string[] } | undefined },
  effect: Hop,
): Policy | undefined {
  const isKeyed = hops.some(({ attributes }) => attributes.key === "caller");
  const isReached =
    (isKeyed && consumerOf(effect) === undefined) || isInForce(ALL_STEPS_RETRIED, edition);
  return isReached && task?.mustFollow.length === 0 ? (design.policy?.values ?? {}) : undefined;
}

export function pacesRetries({ backoff = "none", budget = "none" }: Policy): boolean {
  return backoff !== "none" || budget !== "none";
}
