import type { IncidentEvent } from "../task/incident-events.ts";
import type { Policy } from "../task/policy-attributes.ts";
import type { Diagnostic } from "../text/diagnostic.ts";
import type { IncidentLimits } from "./incident.ts";
import type { QueuePlace } from "./setup.ts";
import type { Cause } from "./incident-messages.ts";

/** What becomes of a design during and after an event. Plain JSON. Each series has a value for every second. */
export interface IncidentResult {
  readonly event: IncidentEvent;
  /** What happens, in one sentence. */
  readonly happens: Diagnostic;
  /** The box that the event affects, unless it changes only the traffic. */
  readonly box: string | undefined;
  readonly startSeconds: number;
  readonly endSeconds: number;
  readonly policy: Policy;
  /** How often the clients retry at once, if the task decides that instead of the policy. */
  readonly clientsRetry: number | undefined;
  /** Whether requests fail or queues grow even before the event. The rest then says little about the event. */
  readonly isTroubledBefore: boolean;
  /** The time to recover after the event ends. Null if the design has not recovered by the end of the series. */
  readonly recoverySeconds: number | null;
  /** Whether `recoverySeconds` is extrapolated from the drain rate of the remaining backlogs. */
  readonly isExtrapolated: boolean;
  /** The requests whose callers gave up, or still wait for a retry when the recovery is due. */
  readonly lostRequests: number;
  /** Their share of the requests from the start of the event until the recovery is due, or else a minute after it. */
  readonly lostShare: number;
  readonly longestDelaySeconds: number;
  readonly limits: IncidentLimits | undefined;
  /** The limits that it exceeds, the worst first. */
  readonly exceeded: readonly (keyof IncidentLimits)[];
  /** What kept the system down, in one sentence. */
  readonly cause: Cause;
  /** The box that `cause` names. */
  readonly bottleneck: string | undefined;
  /** The rates of the protected requests. */
  readonly requests: {
    /** First attempts. */
    readonly asked: readonly number[];
    /** All attempts, including retries. */
    readonly sent: readonly number[];
    /** The goodput: those that are answered in time. */
    readonly served: readonly number[];
  };
  /** The boxes that have a capacity. */
  readonly boxes: readonly BoxSeries[];
  /** The queues in which messages have to wait. */
  readonly backlogs: readonly BacklogSeries[];
}

export interface BoxSeries {
  readonly name: string;
  /** The offered load, where 1 is full capacity. */
  readonly load: readonly number[];
  readonly waitSeconds: readonly number[];
}

export interface BacklogSeries extends QueuePlace {
  readonly messages: readonly number[];
  /** The age of the oldest message. */
  readonly ageSeconds: readonly number[];
}
