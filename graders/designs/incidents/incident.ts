import type { Blueprint } from "../calculate/blueprint.ts";
import type { IncidentEvent } from "../task/incident-events.ts";
import type { TaskIncident } from "../task/incident.ts";

/** A failure scenario to simulate, with its formulas evaluated. */
export interface Incident {
  readonly event: IncidentEvent;
  /** The request that spikes or reconnects, or whose store, cache, consumers or provider the event affects. */
  readonly request?: string | undefined;
  /** The data whose store or cache it affects. */
  readonly data?: string | undefined;
  /** The name of the box that it affects, if the user has picked one. */
  readonly box?: string | undefined;
  readonly seconds: number;
  /**
   * For a spike, its traffic as a multiple of the peak. The same for a cache's restart, which otherwise
   * happens at average load. For a reconnect, the share of the devices. For a slow provider,
   * a multiple of its usual time.
   */
  readonly times?: number | undefined;
  /** Whether all of a spike's extra traffic comes from one sender, whose own requests do not count. */
  readonly isOneSender?: boolean;
  /** How many calls a second a provider accepts from `request` and `protects`, in place of its usual limit. */
  readonly providerRate?: number | undefined;
  /** How often clients retry at once, whatever the design's policy says. */
  readonly clientsRetry?: number | undefined;
  /** The requests that count. By default, all do. */
  readonly protects?: readonly string[] | undefined;
  /** Absent for an event that is not one of the task's own. */
  readonly limits?: IncidentLimits | undefined;
}

export interface IncidentLimits {
  /** Maximum time to recover after the event ends. */
  readonly recoverySeconds: number;
  /** Maximum share of requests lost between the start of the event and the recovery deadline. */
  readonly lostShare: number;
  /** How long a message may wait in a queue. */
  readonly delaySeconds?: number | undefined;
}

/** The defaults of each event. */
const USUAL: Readonly<Record<IncidentEvent, Pick<Incident, "seconds" | "times">>> = {
  spike: { seconds: 30, times: 2.5 },
  stall: { seconds: 10 },
  failover: { seconds: 30 },
  "cache-restart": { seconds: 0 },
  "consumers-stop": { seconds: 60 },
  "slow-provider": { seconds: 60 },
  reconnect: { seconds: 0, times: 1 },
};

/** Maximum duration of an event, which bounds the cost of a simulation. */
export const MAX_EVENT_SECONDS = 3_600;

export function usualIncident(event: IncidentEvent): Incident {
  return { event, ...USUAL[event] };
}

export function isInstant(event: IncidentEvent): boolean {
  return USUAL[event].seconds === 0;
}

/** Whether a design leaves out the request that an incident affects, or all those that it protects. */
export function isLeftOut(
  { sketched }: Blueprint,
  { request = "", protects }: Pick<Incident, "request" | "protects">,
): boolean {
  return sketched.includes(request) || protects?.every((it) => sketched.includes(it)) === true;
}

/** One of the task's own incidents, under the sheet's assumptions. */
export function taskIncident(blueprint: Blueprint, definition: TaskIncident): Incident {
  const { event, request, data, isOneSender, clientsRetry, protects } = definition;
  const valueOf = (formula: string | undefined): number | undefined =>
    formula === undefined ? undefined : blueprint.value(formula);
  return {
    event,
    request,
    data,
    isOneSender,
    clientsRetry,
    protects,
    seconds: valueOf(definition.lasts) ?? USUAL[event].seconds,
    times: valueOf(definition.times) ?? USUAL[event].times,
    providerRate: valueOf(definition.providerRate),
    limits: {
      recoverySeconds: blueprint.value(definition.recoversWithin),
      lostShare: blueprint.value(definition.mayLose),
      delaySeconds: valueOf(definition.maxDelay),
    },
  };
}
