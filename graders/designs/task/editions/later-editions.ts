import type { EditionChanges } from "./edition.ts";

/**
 * The second edition and all after it, in order. A released edition never gets stricter. A change that
 * only accepts more does not belong here: make it in the first edition, so that it holds in all.
 */
export const LATER_EDITIONS: readonly EditionChanges[] = [
  {
    // The sheet states every capacity and limit, so a design fails as soon as it exceeds one.
    thresholds: { overload: 1, hotKey: 1, latency: 1, delay: 1, scatteredShards: 4 },
    // Like a CDN, a load balancer is a managed service that grows by itself.
    capacities: { balancer: { role: "proxy", latencyMs: 1 } },
  },
];
