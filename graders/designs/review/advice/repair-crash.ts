import type { Blueprint } from "../../calculate/blueprint.ts";
import { ancestorsOf, type Hop, isDurableWrite } from "../../design/design.ts";
import { withEdits } from "../../design/open-question.ts";
import { withAttribute } from "../../sheet/drawing/step-label.ts";
import type { Repair } from "../../sheet/edit/repair.ts";

export function repairCrash(
  text: string,
  blueprint: Blueprint,
  line: number | undefined,
): Repair | undefined {
  return laterAck(text, blueprint, line) ?? changeStream(text, blueprint, line);
}

function laterAck(
  text: string,
  { routes }: Blueprint,
  line: number | undefined,
): Repair | undefined {
  const hop = routes.flatMap(({ hops }) => hops).find((it) => it.line === line);
  const { ack } = hop?.attributes ?? {};
  if (hop === undefined || (ack !== "before" && ack !== "none")) return undefined;
  const [value, label, reason] =
    ack === "before"
      ? [
          "after",
          "Acknowledge after the work",
          "The queue keeps a message until it is acknowledged. If the worker dies midway, the queue delivers the message again.",
        ]
      : [
          "stored",
          "Wait until it is stored",
          "The sender goes on only once the queue has stored the message, so no crash can lose it unnoticed.",
        ];
  const step = withAttribute(text.split("\n")[hop.line - 1] ?? "", hop.part, "ack", value);
  return { label, reason, text: withEdits(text, [{ line: hop.line, text: step }]) };
}

/** Repairs a dual write by letting the store feed the queue through a change stream. */
function changeStream(
  text: string,
  { routes }: Blueprint,
  line: number | undefined,
): Repair | undefined {
  const isLost = (hop: Hop): boolean => hop.line === line;
  const { hops = [] } = routes.find((route) => route.hops.some(isLost)) ?? {};
  const send = hops
    .filter(isLost)
    .flatMap(ancestorsOf)
    .findLast(
      ({ verb, to, outboxOf }) => verb === "send" && to.kind === "queue" && outboxOf === undefined,
    );
  if (send === undefined) return undefined;
  const write = hops
    .slice(0, hops.indexOf(send))
    .findLast((hop) => hop.verb === "write" && isDurableWrite(hop) && hop.from === send.from);
  return (
    write && {
      label: `Let ${write.to.name} feed ${send.to.name}`,
      reason: `${send.from.name} then makes one write instead of two, so it cannot die between them. ${write.to.name} passes on each change that it has stored, through an outbox or a change stream.`,
      text: withEdits(text, [
        { line: send.line, text: `  ${write.to.name}-)${send.to.name}: relay` },
      ]),
    }
  );
}
