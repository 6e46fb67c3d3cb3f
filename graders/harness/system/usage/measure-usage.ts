import type { RequestUsage } from "../../../model/request-usage.ts";
import { rounded } from "../rounded.ts";
import { BOOT, type Cause } from "../cause.ts";
import type { Call } from "../network.ts";
import type { LoggedRequest } from "../request.ts";
import { WRITE_UNITS } from "./footprint.ts";
import { sharedKeys } from "./shared-keys.ts";

/** Calls, and the number of requests that share their cost. */
type Shared = readonly [calls: readonly Call[], requests: number];

/**
 * What a request to each method uses. Background work, such as a timer's, cannot be traced to one
 * request, so all requests share it equally.
 */
export function measureUsage(
  requests: readonly LoggedRequest[],
  calls: readonly Call[],
  { fromMs, toMs }: { readonly fromMs: number; readonly toMs: number },
): RequestUsage[] {
  const { byCause, untraced } = traceCalls(requests, calls);
  const isMeasured = (ms: number): boolean => ms >= fromMs && ms < toMs;
  const measured = requests.filter(({ startMs }) => isMeasured(startMs));
  const background: Shared = [
    untraced.filter(({ cause, sentMs }) => cause !== BOOT && isMeasured(sentMs)),
    Math.max(1, measured.length),
  ];
  return [...new Set(requests.map(({ method }) => method))].map((method) => {
    const isOwn = (request: LoggedRequest): boolean => request.method === method;
    // Some methods are only called in the warm-up, or after the traffic has ended.
    const samples = (measured.some(isOwn) ? measured : requests)
      .filter(isOwn)
      .map(({ cause }) => byCause.get(cause) ?? []);
    const means = meansOf([[samples.flat(), samples.length], background]);
    return { method, ...means, sharedKeys: sharedKeys(samples) };
  });
}

/** Gives each request its own calls, those of its jobs, and those of their jobs in turn. */
function traceCalls(
  requests: readonly LoggedRequest[],
  calls: readonly Call[],
): { byCause: Map<Cause, Call[]>; untraced: Call[] } {
  const byCause = new Map<Cause, Call[]>(requests.map(({ cause }) => [cause, []]));
  const byJob = new Map<unknown, Call[]>();
  const untraced: Call[] = [];
  for (const call of calls) {
    const list = byCause.get(call.cause) ?? byJob.get(call.cause.input) ?? untraced;
    byCause.set(call.cause, list);
    list.push(call);
    if (call.job !== undefined) byJob.set(call.job, list);
  }
  return { byCause, untraced };
}

function meansOf(groups: readonly Shared[]): Omit<RequestUsage, "method" | "sharedKeys"> {
  const reads: Record<string, number> = {};
  const writes: Record<string, number> = {};
  const totals = {
    calls: 0,
    jobs: 0,
    jobMs: 0,
    deliveredRecords: 0,
    storedBytes: 0,
    cachedByteSeconds: 0,
  };
  for (const [calls, requests] of groups) {
    for (const call of calls) {
      const { part } = call.node;
      const byPart = call.writes ? writes : reads;
      const count = call.writes && part === "db" ? call.units / WRITE_UNITS : call.units;
      byPart[part] = (byPart[part] ?? 0) + count / requests;
      totals.calls += 1 / requests;
      totals.jobs += call.job === undefined ? 0 : 1 / requests;
      totals.jobMs += (call.jobMs ?? 0) / requests;
      totals.deliveredRecords += call.isDelivered === true ? 1 / requests : 0;
      totals.storedBytes += (call.storedBytes ?? 0) / requests;
      totals.cachedByteSeconds += (call.cachedByteSeconds ?? 0) / requests;
    }
  }
  return { reads: allRounded(reads), writes: allRounded(writes), ...allRounded(totals) };
}

function allRounded<Figures extends Record<string, number>>(figures: Figures): Figures {
  const entries = Object.entries(figures).map(([name, value]) => [name, rounded(value) ?? 0]);
  return Object.fromEntries(entries) as Figures;
}
