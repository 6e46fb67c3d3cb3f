import type { Route } from "../calculate/blueprint.ts";
import { relayedWrite } from "../design/conflicts.ts";
import {
  type Box,
  type Hop,
  isDurableWrite,
  isOneMessage,
  isParallel,
  precedesReply,
} from "../design/design.ts";
import { isResent } from "../design/resends.ts";
import type { Policy } from "../task/policy-attributes.ts";

/** Steps that run one after the other, and that one crash ends together. */
export interface Program {
  /** A `handOff` is a message that its sender does not wait for, with all that the receiver then does. */
  readonly kind: "call" | "consumer" | "handOff" | "job";
  readonly head: Hop;
  /** The step of another program that starts it. Without one, it starts by itself. */
  readonly starter: Hop | undefined;
  /** Whether it starts again after a crash, unless it has been settled. */
  readonly isRepeated: boolean;
  readonly operations: Operation[];
}

/** An atomic action of a program. */
export interface Operation {
  readonly kind: "step" | "handOff" | "reply" | "ack";
  /** One message or one transaction. A reply, and an acknowledgment that is not drawn, have none. */
  readonly hops: Hop[];
  /** The box whose crash prevents it. */
  readonly box: Box;
  /** Whether it ends the program's retries: a reply, an acknowledgment, or a job's update of its row. */
  settles: boolean;
}

/**
 * Divides steps into programs. Every program comes after the program that starts it.
 * @param latest a step that runs last among the branches of its `par`
 */
export function programsOf(
  { task, hops }: Route,
  latest: Hop | undefined,
  policy: Policy | undefined,
): Program[] {
  const programs: Program[] = [];
  const homes = new Map<Hop | undefined, Program>();
  const open = (
    kind: Program["kind"],
    head: Hop,
    starter: Hop | undefined,
    isRepeated: boolean,
  ): Program => {
    const program = { kind, head, starter, isRepeated, operations: [] };
    programs.push(program);
    return program;
  };
  const rootFor = (hop: Hop): Program => {
    const { from } = hop;
    if (from.capacity.role === "outside")
      return open("call", hop, undefined, from.kind === "external" || isResent(hop, policy));
    const isCall =
      task?.isInternal === false && from === hops[0]?.from && hop.everySeconds === undefined;
    const kind = isCall ? "call" : "job";
    const running = programs.find((it) => it.kind === kind && it.head.from === from);
    return running ?? open(kind, hop, undefined, !isCall);
  };
  const homeFor = (hop: Hop, earlier: readonly Hop[]): Program => {
    const { parent, from, outboxOf } = hop;
    const previous = earlier.at(-1);
    const isSameMessage = previous?.from === from && isOneMessage(previous, hop);
    const shared = isSameMessage ? homes.get(previous) : undefined;
    if (shared !== undefined) return shared;
    if (outboxOf !== undefined) {
      const poller = programs.find(
        ({ head }) => from !== outboxOf && head.outboxOf === outboxOf && head.from === from,
      );
      return poller ?? open("consumer", hop, relayedWrite(hop, earlier), true);
    }
    if (hop.verb === "deliver") {
      const isKept = from.capacity.isDurable === true || from.kind === "external";
      return open("consumer", hop, parent, isKept);
    }
    const sender = homes.get(parent) ?? rootFor(hop);
    if (isConfirmed(hop)) return sender;
    sender.operations.push({ kind: "handOff", hops: [hop], box: from, settles: false });
    return open("handOff", hop, hop, false);
  };
  for (const [at, hop] of hops.entries()) {
    const home = homeFor(hop, hops.slice(0, at));
    homes.set(hop, home);
    append(home.operations, hop);
  }
  for (const program of programs) {
    if (latest !== undefined) postpone(program.operations, latest);
    addSettlement(program);
  }
  return programs;
}

/** Whether the sender learns that the step has arrived. Assumed if the design does not say. */
function isConfirmed({ verb, from, isHandOff, attributes }: Hop): boolean {
  if (attributes.ack !== undefined) return attributes.ack !== "none";
  const isFromStore = ["store", "broker"].includes(from.capacity.role);
  return !isHandOff || isFromStore || verb === "send" || verb === "ack";
}

/** Adds a hop to `operations`. Hops of one diagram arrow or one transaction share an operation, except with `shard=own`. */
function append(operations: Operation[], hop: Hop): void {
  const last = operations.at(-1);
  const first = last?.kind === "step" ? last.hops.at(-1) : undefined;
  const isOnOwnShard = [first, hop].some((it) => it?.attributes.shard === "own");
  const box = hop.verb === "deliver" ? hop.to : hop.from;
  let operation: Operation = { kind: "step", hops: [hop], box, settles: false };
  if (last !== undefined && first !== undefined && isOneMessage(first, hop) && !isOnOwnShard) {
    last.hops.push(hop);
    operation = last;
  } else operations.push(operation);
  if (hop.attributes.commit !== "together" || isOnOwnShard) return;

  // A transaction takes effect when it commits, and none stays open while a provider is called.
  const begun = operations.findLast(
    (it) =>
      it !== operation &&
      it.hops.some(({ verb, to }) => verb === "call" || (verb === "write" && to === hop.to)),
  );
  if (begun?.kind !== "step" || begun.hops.some(({ verb }) => verb === "call")) return;
  operation.hops.unshift(...begun.hops);
  operations.splice(operations.indexOf(begun), 1);
}

function postpone(operations: Operation[], hop: Hop): void {
  const from = operations.findIndex(({ hops }) => hops.includes(hop));
  const to = operations.findLastIndex(({ hops }) => hops.some((it) => isParallel(it, hop)));
  if (from >= 0 && to > from) operations.splice(to, 0, ...operations.splice(from, 1));
}

/** Adds the reply or the acknowledgment, or finds the write that takes a row off a job's list. */
function addSettlement({ kind, head, operations }: Program): void {
  if (kind === "call") {
    const isServer = ({ box }: Operation): boolean => box.capacity.role === "logic";
    const box = operations.find(isServer)?.box ?? head.to;
    const late = operations.findIndex(({ hops }) => !hops.some(precedesReply));
    const at = head.isBeforeReply && late >= 0 ? late : operations.length;
    if (!head.isHandOff) operations.splice(at, 0, { kind: "reply", hops: [], box, settles: true });
  } else if (head.verb === "deliver") {
    const isAck = (hop: Hop): boolean => hop.verb === "ack" && hop.lanes.length === 0;
    const drawn = operations.find(({ hops }) => hops.some(isAck));
    const ack: Operation = { kind: "ack", hops: [], box: head.to, settles: true };
    if (head.attributes.ack === "before") operations.splice(1, 0, ack);
    else if (drawn === undefined) operations.push(ack);
    else drawn.settles = true;
  } else if (kind !== "handOff") {
    const mark = markOf(operations, kind === "job");
    if (mark !== undefined) mark.settles = true;
  }
}

/**
 * The write after which a poller no longer finds its row.
 * @param mayBeImplied whether a write that sets no status can count as such
 */
function markOf(operations: readonly Operation[], mayBeImplied: boolean): Operation | undefined {
  const reads = operations.flatMap(({ hops }) => hops).filter(({ verb }) => verb === "read");
  const isOnRowOf = (read: Hop | undefined, hop: Hop): boolean =>
    hop.verb === "write" && hop.to === read?.to && hop.name === read.name;
  const closes = (hop: Hop): boolean =>
    reads.some((read) => isOnRowOf(read, hop)) &&
    (hop.attributes.state === "done" || hop.isDelete === true);
  const stated = operations.find(({ hops }) => hops.some(closes));
  if (stated !== undefined || !mayBeImplied) return stated;

  const poll = reads.find(({ attributes }) => attributes.state !== undefined) ?? reads[0];
  const last = operations.findLast(({ hops }) => hops.some((hop) => isOnRowOf(poll, hop)));
  if (last === undefined) return operations.find(({ hops }) => hops.some(isDurableWrite));
  // A poller finds a leased row again, if a later write ends the lease or the poll names a status.
  const later = operations.slice(operations.indexOf(last) + 1).flatMap(({ hops }) => hops);
  const isEnded = later.some(
    ({ verb, to }) => verb === "write" && reads.some((it) => it.to === to),
  );
  if (!isEnded && poll?.attributes.state === undefined) return last;
  const isLease = (hop: Hop): boolean => isOnRowOf(poll, hop) && hop.attributes.state === "pending";
  return last.hops.some(isLease) ? undefined : last;
}
