/** What can happen in an incident. This is apart from the schema, so that pages need not load zod. */
export const INCIDENT_EVENTS = [
  "spike",
  "stall",
  "failover",
  "cache-restart",
  "consumers-stop",
  "slow-provider",
  "reconnect",
] as const;
export type IncidentEvent = (typeof INCIDENT_EVENTS)[number];
