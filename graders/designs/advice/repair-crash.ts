import type { Plan } from "../calculate/plan.ts";
import type { Repair } from "../edit/repair.ts";
import { type Hop, ancestorsOf, isDurableWrite } from "../graph/design.ts";
import { withEdits } from "../graph/open-question.ts";
import { withAttribute } from "../read/message.ts";

export function repairCrash(
  text: string,
  plan: Plan,
  line: number | undefined,
): Repair | undefined {
  return laterAck(text, plan, line) ?? changeStream(text, plan, line);
}

function laterAck(text: string, { routes }: Plan, line: number | undefined): Repair | undefined {
  const hop = routes.flatMap(({ hops }) => hops).find((it) => it.line === line);
  const { ack } = hop?.attributes ?? {};
  if (hop === undefined || (ack !== "before" && ack !== "none")) return undefined;
  const [value, label] =
    ack === "before"
      ? ["after", "Acknowledge after the work"]
      : ["stored", "Wait until it is stored"];
  const step = withAttribute(text.split("\n")[hop.line - 1] ?? "", hop.part, "ack", value);
  return { label, text: withEdits(text, [{ line: hop.line, text: step }]) };
}

/** A server that writes and then sends can die in between. The store can feed the queue instead. */
function changeStream(
  text: string,
  { routes }: Plan,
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
      text: withEdits(text, [
        { line: send.line, text: `  ${write.to.name}-)${send.to.name}: relay` },
      ]),
    }
  );
}
