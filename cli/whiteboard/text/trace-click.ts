import { branchOf } from "../../../graders/compat/format-2/read-frames.ts";
import { FILE_BYTES } from "../../../graders/worksheet/definition/capacities.ts";
import { type Box, capacityOf } from "../../../graders/worksheet/design/design.ts";
import { nameKey } from "../../../graders/worksheet/design/read/guess-kind.ts";
import type { Subject } from "../../../graders/worksheet/design/subject.ts";
import { setMiss } from "./edit-frames.ts";
import { type NewStep, addStep } from "./edit-steps.ts";
import { type Board, type Diagram, type Step, findBox, readBoard } from "./read-board.ts";

/** Where a request is being traced. */
export interface Place {
  readonly board: Board;
  readonly diagram: Diagram;
  /** How many of its steps come before the new one. */
  readonly count: number;
}

type Proposal = Pick<NewStep, "arrow" | "text"> & { readonly isMiss?: boolean };

/** Who makes the next call: a store or a provider only answers, so its caller goes on. */
export function nextCaller({ board, diagram, count }: Place): string | undefined {
  const step = diagram.steps.slice(0, count).findLast(({ isReply }) => !isReply);
  const to = findBox(board, step?.to);
  const isEnd = to === undefined || ["store", "outside"].includes(capacityOf(to).role);
  return isEnd ? step?.from : to.name;
}

/** Whether a click on a box goes back to it, to make its next call, instead of calling it. */
export function isGoingBack({ diagram, count }: Place, caller: Box, box: Box): boolean {
  if (box === caller) return true;
  const isReached = diagram.steps
    .slice(0, count)
    .some(({ from, to }) => from === box.name || to === box.name);
  const canCall = box.kind === "client" || ["logic", "proxy"].includes(capacityOf(box).role);
  return isReached && canCall && caller.kind !== "client";
}

/** Adds a call with the text that it most likely has. */
export function traceCall(
  text: string,
  subject: Subject,
  place: Place,
  from: Box,
  to: Box,
): string {
  const { diagram, count } = place;
  const { isMiss = false, ...proposal } = propose(subject, place, from, to);
  const step = { ...proposal, from: from.name, to: to.name };
  const added = addStep(text, diagram, step, diagram.steps[count - 1]);
  const longer = readBoard(added).diagrams.find(({ id }) => id === diagram.id);
  const own = longer?.steps[count];
  return isMiss && longer !== undefined && own !== undefined
    ? setMiss(added, longer, own, true)
    : added;
}

/** What a step to this box might say. */
export function stepChoices({ task }: Subject, to: Box): string[] {
  const data = Object.keys(task.data);
  const { role } = capacityOf(to);
  if (role === "store" || to.kind === "cdn")
    return data.flatMap((name) => [`read ${name}`, `write ${name}`]);
  if (role !== "logic") return [];
  return [...Object.keys(task.work), "hold", ...data.map((it) => `read ${it} from local cache`)];
}

function propose(subject: Subject, place: Place, from: Box, to: Box): Proposal {
  const { diagram, count } = place;
  const request = subject.task.requests[diagram.id];
  const wanted = [...(request?.ways ?? []), request?.counts ?? {}].flatMap((it) => Object.keys(it));
  const [caller, target] = [capacityOf(from).role, capacityOf(to).role];
  const arrow = caller === "broker" || caller === "store" ? "open" : "solid";
  if (to.kind === "client") return { arrow: "open", text: "push" };
  if (target === "store" || to.kind === "cdn")
    return { arrow, ...proposeAccess(subject, place, wanted, to) };
  if (caller === "store") return { arrow, text: "outbox" };
  if (target === "broker") return { arrow, text: "send" };
  if (to.kind === "external") return { arrow, text: "call" };
  const work = wanted
    .flatMap((step) => /^work (.*)/.exec(step)?.[1] ?? [])
    .find((name) => !diagram.steps.slice(0, count).some(({ text }) => text.includes(name)));
  if (work !== undefined && (from === to || to.kind === "worker" || to.kind === "gpu"))
    return { arrow, text: work };
  if (caller === "broker") return { arrow, text: "deliver" };
  const isHeld = caller !== "logic" && (wanted.includes("hold") || request?.devices !== undefined);
  return { arrow, text: isHeld ? "hold" : diagram.isJob ? "run" : diagram.id };
}

/** After a cache's read comes its miss. Otherwise, the first step of the task that suits the box. */
function proposeAccess(
  { task, amounts }: Subject,
  { board, diagram, count }: Place,
  wanted: readonly string[],
  to: Box,
): Omit<Proposal, "arrow"> {
  const dataOf = (text: string): string => /^(?:read|write) (\w+)/.exec(text)?.[1] ?? "";
  const isCache = (name: string): boolean =>
    ["cache", "cdn"].includes(findBox(board, name)?.kind ?? "");
  const isReadOf = (step: Step): boolean => step.text.startsWith("read ");
  const earlier = diagram.steps.slice(0, count);
  const last = earlier.at(-1);
  const held = board.diagrams
    .flatMap(({ steps }) => steps.filter((step) => step.to === to.name))
    .map(({ text }) => dataOf(text));
  const suitability = (name: string): number => {
    const data = task.data[name];
    if (data === undefined) return 0;
    const isFile = amounts(data.size).value >= FILE_BYTES;
    const isForKind =
      data.needs === undefined
        ? to.kind !== "search" && isFile === (to.kind === "object" || to.kind === "cdn")
        : data.needs.kinds.includes(to.kind);
    const isNamed = nameKey(to.name).includes(nameKey(name));
    return (isForKind ? 8 : 0) + (isNamed ? 4 : 0) + (held.includes(name) ? 1 : 0);
  };
  const accesses = wanted.filter((step) => dataOf(step) !== "");
  if (last !== undefined && isReadOf(last)) {
    const name = dataOf(last.text);
    const isBest = accesses.every((it) => suitability(dataOf(it)) < suitability(name) + 4);
    if (isCache(last.to) && to.kind !== "cache" && to.name !== last.to && isBest)
      return { text: `read ${name}`, isMiss: true };
    const isFill =
      to.kind === "cache" && earlier.some((it) => it.to === to.name && dataOf(it.text) === name);
    if (isFill && branchOf(last.frames) === "miss") return { text: `write ${name}`, isMiss: true };
  }
  const isOpen = (step: string): boolean => !earlier.some(({ text }) => text.startsWith(step));
  const rank = (step: string): number => suitability(dataOf(step)) + (isOpen(step) ? 2 : 0);
  const choices =
    accesses.length > 0 ? accesses : Object.keys(task.data).map((it) => `write ${it}`);
  return { text: choices.toSorted((a, b) => rank(b) - rank(a))[0] ?? "read" };
}
