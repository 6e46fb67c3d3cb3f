import { type Obstacle, textOf } from "../../../graders/designs/index.ts";

/** One front end's wording for the next steps when an incident cannot be played. */
export interface NextSteps {
  readonly frontEnd: "terminal" | "assistant";
  /** A whole sentence. */
  readonly seeWhatIsLeft: string;
  /** The name of an option, as it is typed. */
  readonly option: (name: string) => string;
}

const NEEDED = {
  spike: "request",
  stall: "database",
  failover: "database with writes",
  "cache-restart": "cache in front of a store",
  "consumers-stop": "queue with consumers",
  "slow-provider": "provider",
  reconnect: "open connections",
} as const;

/** Why an incident cannot be played, as a clause, and what to do about it, in sentences. */
export function obstacleText(obstacle: Obstacle, steps: NextSteps): { why: string; next: string } {
  const { frontEnd, seeWhatIsLeft, option } = steps;
  switch (obstacle.kind) {
    case "unreadable":
      return {
        why: `kata cannot read line ${obstacle.problem.line}`,
        next: textOf(obstacle.problem, frontEnd),
      };
    case "unfinished":
      return { why: "some requests are missing, or do not work", next: seeWhatIsLeft };
    case "overloaded":
      return {
        why: `${obstacle.box ?? "the design"} is overloaded even before the failure`,
        next: `The design has to carry its ordinary load first. ${seeWhatIsLeft}`,
      };
    case "needsEvent":
      return {
        why: "this design problem has no incident of its own",
        next: nameOneOf(obstacle.events),
      };
    case "unknownEvent":
      return {
        why: `there is no failure scenario "${obstacle.name}"`,
        next: nameOneOf(obstacle.events),
      };
    case "unknownBox":
      return {
        why: `the design has no box "${obstacle.name}"`,
        next: `Name one of: ${obstacle.boxes.join(", ")}.`,
      };
    case "unreadablePolicy":
      return {
        why: `kata cannot read ${option("policy")}`,
        next: textOf(obstacle.problem, frontEnd),
      };
    case "strayOption":
      return {
        why: `${option(obstacle.option)} means nothing for the scenario ${obstacle.event}`,
        next: "Leave it out, or name another scenario.",
      };
    case "tooManyDevices":
      return {
        why: `for the scenario reconnect, ${option("times")} is a share of the devices`,
        next: "Give a number up to 1.",
      };
    case "leftOut":
      return {
        why: `the design leaves out ${obstacle.requests.map((it) => `\`${it}\``).join(" and ")}`,
        next: "This incident needs those steps first.",
      };
    case "nothingToStrike":
      return obstacle.box === undefined
        ? {
            why: `the scenario finds no ${NEEDED[obstacle.event]} to strike`,
            next: nameOneOf(obstacle.events),
          }
        : {
            why: `the scenario ${obstacle.event} cannot strike ${obstacle.box}`,
            next: `Name another box, or leave out ${option("box")}.`,
          };
  }
}

function nameOneOf(events: readonly string[]): string {
  return `Name a failure scenario that can strike this design: ${events.join(", ")}.`;
}
