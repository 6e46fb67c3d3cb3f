import { type SharedWorker, stepText } from "../../../../../graders/designs/index.ts";
import type { Account, Topic } from "./topic.ts";

export function workerTopic({ side, box, jobs }: SharedWorker): Topic {
  const [first, second] = jobs;
  const together: Account = {
    lines: [`${box} has to ${stepText(first.step)}, and also to ${stepText(second.step)}.`],
    boxes: [box],
  };
  const apart: Account = {
    lines: jobs.map(({ step, otherBox }) => `${otherBox} is there to ${stepText(step)}.`),
    boxes: jobs.map(({ otherBox }) => otherBox),
  };
  return {
    title: `${box} does two jobs`,
    standing: "different",
    consequence: "sharedWorker",
    summary: "One worker is less to run, but a backlog or a crash in one job holds up the other.",
    accounts: side === 0 ? [together, apart] : [apart, together],
  };
}
