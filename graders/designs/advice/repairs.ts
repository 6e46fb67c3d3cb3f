import type { Calculation } from "../calculate/calculation.ts";
import type { Plan } from "../calculate/plan.ts";
import { type Box, type Hop, ancestorsOf, capacityOf, isDurableWrite } from "../graph/design.ts";
import { judgeDesign } from "../judge/judge-design.ts";
import { withEdits } from "../graph/open-question.ts";
import type { Subject } from "../judge/subject.ts";
import { parseWorksheet } from "../document/parse-worksheet.ts";
import { memoized } from "../text/memoized.ts";
import { type Finding, findingsOf } from "./findings.ts";
import { resizeBox, sizeInWords } from "./resize-box.ts";
import { withAttribute } from "../read/message.ts";
import { calculateSheet } from "../judge/calculate-sheet.ts";

export interface Repair {
  readonly label: string;
  /** The whole sheet afterward. It differs in one line. */
  readonly text: string;
}

/** More machines only hide a slow provider or a hot key, which call for a decision. */
const ABOUT_SIZE = new Set(["peak", "zone", "coldCache", "cost"]);

/** Finds the change of one line that settles a finding on this sheet. Each is tried before it is offered. */
export function repairsFor(
  subject: Subject,
  text: string,
  plan: Plan,
): (finding: Finding) => Repair | undefined {
  const sheetOf = memoized(parseWorksheet);
  const calculationOf = (changed: string): Calculation => calculateSheet(subject, sheetOf(changed));
  const findingsIn = memoized((changed): Finding[] | undefined => {
    const design = judgeDesign(subject, sheetOf(changed));
    return design.problems.length > 0 ? undefined : findingsOf(design, calculationOf(changed));
  });
  const neededSize = (box: Box): Repair | undefined => {
    const { sizes } = calculationOf(resizeBox(text, box, undefined));
    const size = [...sizes].find(([{ name }]) => name === box.name)?.[1];
    return size && { label: `Use ${sizeInWords(box, size)}`, text: resizeBox(text, box, size) };
  };
  const candidate = ({ check, line }: Finding): Repair | undefined => {
    if (check === "crash") return laterAck(text, plan, line) ?? changeStream(text, plan, line);
    const box = plan.design.boxes.find((it) => it.line === line);
    if (box === undefined) return undefined;
    if (check === "sizes") return firstSize(text, box);
    if (check === "machine") return secondCopy(text, box);
    return ABOUT_SIZE.has(check) ? neededSize(box) : undefined;
  };
  return (finding) => {
    const repair = candidate(finding);
    const isLeft = ({ check, line }: Finding): boolean =>
      check === finding.check && line === finding.line;
    return repair && findingsIn(repair.text)?.some(isLeft) === false ? repair : undefined;
  };
}

/** kata keeps its own size to itself until the candidate has seen the load on one of theirs. */
function firstSize(text: string, box: Box): Repair | undefined {
  if (box.copies !== undefined || (box.shards ?? 1) > 1) return undefined;
  return { label: "Try one machine", text: resizeBox(text, box, { shards: 1, copies: 1 }) };
}

function secondCopy(text: string, box: Box): Repair {
  return {
    label: `Add a second ${capacityOf(box).copies === undefined ? "machine" : "copy"}`,
    text: resizeBox(text, box, { shards: box.shards ?? 1, copies: 2 }),
  };
}

function laterAck(
  text: string,
  { routes, isTyped }: Plan,
  line: number | undefined,
): Repair | undefined {
  const hop = routes.flatMap(({ hops }) => hops).find((it) => it.line === line);
  const { ack } = hop?.attributes ?? {};
  if (!isTyped || hop === undefined || (ack !== "before" && ack !== "none")) return undefined;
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
  { routes, isTyped }: Plan,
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
  if (!isTyped || send === undefined) return undefined;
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
