import {
  formatQuantity,
  type IncidentResult,
  type Obstacle,
  type PlayedIncident,
} from "../../../../graders/designs/index.ts";
import { secondsText } from "../../../ui/incident/incident-tracks.ts";

const EVENT_LABELS: Readonly<Record<IncidentResult["event"], string>> = {
  spike: "Spike",
  stall: "Stall",
  failover: "Failover",
  "cache-restart": "Cache restarts",
  "consumers-stop": "Consumers stop",
  "slow-provider": "Slow provider",
  reconnect: "Devices reconnect",
};

export function eventLabel({ event, happens }: IncidentResult): string {
  return happens.rule === "traffic-spikes"
    ? `${formatQuantity(happens.params.times, "ratio")}× traffic`
    : EVENT_LABELS[event];
}

/** A sentence on the simulation's result: the worst limit that it exceeded, or that the design survived. */
export function verdictText({ result, waitsFor }: PlayedIncident): string {
  const { exceeded, recoverySeconds, lostShare, longestDelaySeconds, limits } = result;
  const share = (value = 0): string => `${formatQuantity(100 * value, "ratio")}%`;
  if (recoverySeconds === null) return "The system does not recover.";
  const recovery = secondsText(recoverySeconds);
  switch (exceeded[0]) {
    case "recoverySeconds":
      return `Recovery takes ${recovery}; the limit is ${secondsText(limits?.recoverySeconds ?? 0)}.`;
    case "lostShare":
      return `The system loses ${share(lostShare)}; the limit is ${share(limits?.lostShare)}.`;
    case "delaySeconds":
      return `Messages wait ${secondsText(longestDelaySeconds)}; the limit is ${secondsText(limits?.delaySeconds ?? 0)}.`;
    default:
      if (waitsFor !== null) return "The result depends on an open question.";
      return recoverySeconds < 1
        ? "The system stays within its limits."
        : `The system recovers in ${recovery}.`;
  }
}

/** Why an incident cannot be played on this design. */
export function obstacleSentence(obstacle: Obstacle): string {
  switch (obstacle.kind) {
    case "overloaded":
      return `${obstacle.box ?? "The design"} is overloaded even without it.`;
    case "nothingToStrike":
      return "Your design has nothing that it could strike.";
    case "leftOut":
      return "First trace the requests that it strikes.";
    default:
      return "First get every request to work.";
  }
}
