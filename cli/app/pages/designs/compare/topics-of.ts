import type { Comparison } from "../../../../../graders/designs/index.ts";
import { checkTopic } from "./check-topic.ts";
import { costTopic } from "./cost-topic.ts";
import { dataTopic } from "./data-topic.ts";
import { requestTopic } from "./request-topic.ts";
import type { Topic } from "./topic.ts";

/** A comparison of the user's design with another, in words. What matters most comes first. */
export function topicsOf({ gaps, checks, requests, data, cost }: Comparison): Topic[] {
  if (gaps.some(({ unreadable }) => unreadable.length > 0)) return [];
  const gates = checks.filter(({ isGate }) => isGate).map(checkTopic);
  const others = checks.filter(({ isGate }) => !isGate).map(checkTopic);
  const isSound =
    cost !== undefined &&
    requests.every(({ results: [yours] }) => yours.faults.length === 0) &&
    [...gates, ...others].every(({ standing }) => standing !== "weaker" && standing !== "open");
  const ofRequests = requests.map((it) => requestTopic(it, isSound));
  const isBroken = ({ standing }: Topic): boolean => standing === "weaker";
  return [
    ...ofRequests.filter(isBroken),
    ...gates,
    ...others.filter(isBroken),
    costTopic(cost, isSound),
    ...data.map(dataTopic),
    ...ofRequests.filter((it) => !isBroken(it)),
    ...others.filter((it) => !isBroken(it)),
  ];
}
