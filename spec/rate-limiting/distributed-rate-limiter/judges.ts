/** Checks the recorded requests against the rules. */
import { equal, holds, within } from "kata/harness";
import { costAllowed, type Answered, type Setup } from "./nodes.ts";

/** Rule 2: over all nodes, what passed for a key in a window is within the limit. */
export function judgeLimit(all: readonly Answered[], { limit, windowMs }: Setup): void {
  const groups = new Map<string, Answered[]>();
  for (const one of all) {
    const fromMs = one.calledMs - (one.calledMs % windowMs);
    const where = `for ${JSON.stringify(one.key)} from ${fromMs} ms to ${fromMs + windowMs - 1} ms`;
    groups.set(where, [...(groups.get(where) ?? []), one]);
  }
  for (const [where, requests] of groups) {
    within(costAllowed(requests), 0, limit, `the cost allowed ${where}, over all nodes`);
  }
}

/** Rules 1, 3 and 5. A decision is exact if it is on time and has no rivals or store failures. */
export function judgeAnswers(all: readonly Answered[], { limit, windowMs }: Setup): void {
  for (const one of all) {
    const { cost, label, calledMs, decision } = one;
    const { allowed, remaining, retryAfterMs, degraded } = decision;
    const endMs = calledMs - (calledMs % windowMs) + windowMs;
    const others = all.filter((other) => other !== one && isSameCounter(other, one, windowMs));
    const isClean = [one, ...others].every(({ storeCalls }) => !storeCalls.some((c) => c.failed));
    if (!isClean) continue;
    equal(degraded, false, `degraded of ${label}`);
    within(remaining, 0, limit, `remaining of ${label}`);
    const wait = cost > limit ? Infinity : endMs - calledMs;
    equal(retryAfterMs, allowed ? 0 : wait, `retryAfterMs of ${label}`);
    if (cost > limit) equal(allowed, false, `allowed of ${label}`);
    if (cost > limit || one.answeredMs >= endMs) continue;
    const rivals = others.filter(({ began, ended }) => began < one.ended && ended > one.began);
    const passed = costAllowed(others.filter(({ ended }) => ended < one.began));
    if (rivals.length === 0) {
      const fits = passed + cost <= limit;
      const expected = { allowed: fits, remaining: limit - passed - (fits ? cost : 0) };
      equal(
        { allowed, remaining },
        expected,
        `${label}, with no rivals and ${passed} of ${limit} used`,
      );
    } else if (!allowed) {
      const most = rivals.reduce((sum, rival) => sum + rival.cost, passed + cost);
      const why = `allowed: even with all rivals, the total is ${most} of ${limit}`;
      holds(most > limit, label, why, "denied");
    }
  }
}

/** Rule 4: what is answered when the store fails, and only then. */
export function judgeOutages(all: readonly Answered[], { onStoreError }: Setup): void {
  for (const { storeCalls, decision, label } of all) {
    const { allowed, remaining, retryAfterMs, degraded } = decision;
    const failure = storeCalls.find(({ failed, isRefund }) => failed && !isRefund);
    if (failure === undefined) {
      equal(degraded, false, `degraded of ${label}, when no store call other than a refund failed`);
      continue;
    }
    const open = onStoreError === "allow";
    const expected = {
      allowed: open,
      remaining: 0,
      retryAfterMs: open ? 0 : 1_000,
      degraded: true,
    };
    const what = `${label}, whose ${failure.text} failed, with onStoreError "${onStoreError}"`;
    equal({ allowed, remaining, retryAfterMs, degraded }, expected, what);
  }
}

/** Rule 7: how often the store is called for a request. */
export function judgeStoreCalls(all: readonly Answered[], { limit, windowMs }: Setup): void {
  for (const one of all) {
    const rivals = all.filter((other) => {
      const overlap = other.began < one.ended && other.ended > one.began;
      return other !== one && overlap && isSameCounter(other, one, windowMs);
    }).length;
    const inTime = one.answeredMs < one.calledMs - (one.calledMs % windowMs) + windowMs;
    const most = one.cost > limit ? 0 : rivals === 0 && inTime ? 2 : 3 + 2 * rivals;
    const listed = one.storeCalls.map(({ text }) => text).join(", ");
    const what = `store calls of ${one.label} with ${rivals} rivals (${listed})`;
    within(one.storeCalls.length, 0, most, what);
  }
}

function isSameCounter(a: Answered, b: Answered, windowMs: number): boolean {
  const windowOf = ({ calledMs }: Answered): number => Math.floor(calledMs / windowMs);
  return a.key === b.key && windowOf(a) === windowOf(b);
}

/** Rule 6: every TTL is one to three windows. */
export function judgeTtls(all: readonly Answered[], { windowMs }: Setup): void {
  for (const { text, ttlMs } of all.flatMap(({ storeCalls }) => storeCalls)) {
    if (ttlMs !== undefined) within(ttlMs, windowMs, 3 * windowMs, `the TTL of ${text}`);
  }
}

/** Rule 5: a returned decision never changes. */
export function judgeUnchanged(all: readonly Answered[]): void {
  for (const { decision, returnedDecision, label } of all) {
    equal(returnedDecision, decision, `the decision on ${label}, read again at the end`);
  }
}
