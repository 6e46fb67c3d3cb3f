/** Builds the queues that a script is played on, and hides the format of IDs and receipts. */
import { type Surroundings, verbatim } from "kata/harness";
import type * as Stub from "../../../katas/messaging/message-queue/stub.ts";
import type { Receipt, Setup } from "./inputs.ts";

type Queue = Stub.MessageQueue<unknown>;

export function openQueues(it: typeof Stub, setup: Setup, { clock }: Surroundings): object {
  const build = (limits: object, deadLetter?: Queue): Queue => {
    const given = Object.entries({ ...limits, deadLetter }).filter(([, value]) => value);
    return new it.MessageQueue({ ...Object.fromEntries(given), clock });
  };
  const { dlq: dlqLimits, ...limits } = setup;
  const last = build({});
  const dlq = build({ visibilityMs: 10, ...dlqLimits }, dlqLimits?.maxReceives ? last : undefined);
  const queue = build(limits, limits.maxReceives ? dlq : undefined);
  return { ...stepsOf(queue, ""), ...stepsOf(dlq, "dlq."), ...stepsOf(last, "dlq2.") };
}

function stepsOf(queue: Queue, prefix: string): object {
  const bodies = new Map<string, unknown>();
  const summaries = new Map<string, string>();
  const receipts: string[] = [];

  const summaryOf = ({ id, receipt, body, receives, group }: Stub.Received<unknown>): string => {
    let summary = `${JSON.stringify(body)}${group === undefined ? "" : ` of group ${group}`}, receive ${receives}`;
    // The ID of a dead letter is first seen here.
    if (prefix !== "" && !bodies.has(id)) bodies.set(id, body);
    if (!bodies.has(id) || bodies.get(id) !== body) summary += ", not as sent under its ID";
    if (summaries.has(receipt)) summary += ", with a reused receipt";
    summaries.set(receipt, summary);
    receipts.push(receipt);
    return summary;
  };
  const settle =
    (method: "ack" | "nack" | "extend") =>
    (which: Receipt, ...ms: [number]) => {
      const receipt = typeof which === "string" ? which : (receipts.at(which.at) ?? "none");
      return verbatim(
        `${queue[method](receipt, ...ms)} (${summaries.get(receipt) ?? "no such receipt"})`,
      );
    };

  return {
    [`${prefix}send`]: (...args: Parameters<Queue["send"]>) => {
      const id = queue.send(...args);
      const answer = verbatim(bodies.has(id) ? "an ID that it has used before" : "an ID");
      bodies.set(id, args[0]);
      return answer;
    },
    [`${prefix}receive`]: (...max: [number?]) =>
      verbatim(
        `[${queue
          .receive(...max)
          .map(summaryOf)
          .join("; ")}]`,
      ),
    [`${prefix}ack`]: settle("ack"),
    [`${prefix}nack`]: settle("nack"),
    [`${prefix}extend`]: settle("extend"),
    [`${prefix}counts`]: () => ({ ...queue.counts() }),
  };
}
