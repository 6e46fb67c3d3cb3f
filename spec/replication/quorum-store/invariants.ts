/** The rules, as checks on a simulated run. */
import { equal, holds, type Fault, type Invariant, type Run, type World } from "kata/harness";
import type { Json } from "kata/kit";
import type * as Stub from "../../../katas/replication/quorum-store/stub.ts";
import { isLast, REPLICAS, replicasOf, type StoreScenario } from "./cluster.ts";

type Op = World["history"][number];
type Put = Extract<Stub.Request, { op: "put" }>;

function requestOf({ input }: Op): Stub.Request {
  return input as Stub.Request;
}

/** The value returned by a get or local. */
function valueOf({ output }: Op): string | null {
  return (output as { value?: string | null } | undefined)?.value ?? null;
}

function putsOf(history: readonly Op[], key: string): Op[] {
  return history.filter((op) => requestOf(op).op === "put" && requestOf(op).key === key);
}

/** Why a read that began at `call` must not return this value; undefined if it may. */
function staleness(
  history: readonly Op[],
  { key, value, call }: { key: string; value: string | null; call: number },
): string | undefined {
  const puts = putsOf(history, key);
  const settled = puts.filter(({ status, ret }) => status === "ok" && ret < call);
  if (value === null) {
    const [missed] = settled;
    if (missed === undefined) return undefined;
    return `${key} is null, but ${describe(missed)} was acknowledged earlier`;
  }
  const put = puts.findLast(({ input }) => (input as Put).value === value);
  if (put === undefined)
    return `${key} is ${JSON.stringify(value)}, which was never put under that key`;
  if (put.status !== "ok") return undefined;
  const newer = settled.find((other) => other.call > put.ret);
  if (newer === undefined) return undefined;
  return `${key} is ${value}, but ${describe(newer)} began after ${describe(put)} was acknowledged and finished before this read`;
}

function describe(put: Op): string {
  return `put(${requestOf(put).key}, ${JSON.stringify((put.input as Put).value)})`;
}

/** Checks each get as its reply reaches the client. */
export const readsFresh: Invariant = {
  name: "a get returns nothing that an acknowledged put has replaced",
  on: ["return"],
  start:
    () =>
    ({ node: client, data }, { history }) => {
      const op = history.findLast((past) => `c${past.client}` === client);
      const reply = data as { ok?: boolean; value?: string | null };
      if (op === undefined || requestOf(op).op !== "get" || reply.ok !== true) return undefined;
      const { value = null } = reply;
      const broken = staleness(history, { key: requestOf(op).key, value, call: op.call });
      return broken === undefined ? undefined : `asked by ${client}, ${op.node} says: ${broken}`;
    },
};

const FORMS = { get: "ok,value", put: "ok", local: "ok,value" };

/** Rule 2: what an answer looks like. */
export const answersInForm: Invariant = {
  name: "answers have the form of rule 2",
  on: ["return"],
  start:
    () =>
    ({ node: client, data }, { history }) => {
      const op = history.findLast((past) => `c${past.client}` === client);
      if (op === undefined) return undefined;
      const asked = requestOf(op).op;
      // `Object` makes any reply safe to inspect, even null.
      const told = Object(data) as { ok?: Json; value?: Json; error?: Json };
      const { ok, value = null, error } = told;
      const form = Object.keys(told).toSorted().join();
      const isAnswer = form === FORMS[asked] && ok === true;
      const isText = value === null || typeof value === "string";
      const isRefusal = form === "error" && error === "unavailable" && asked !== "local";
      if (isRefusal || (isAnswer && isText)) return undefined;
      return `${op.node} answers a ${asked} of ${client} with ${JSON.stringify(data)}`;
    },
};

/** Checks each replica's final value, provided an `after` request has succeeded. */
function holdsNothingStale(name: string, after?: Stub.Request["op"]): Invariant {
  return {
    name,
    on: ["reply"],
    start:
      () =>
      ({ node, peer, data }, { history }) => {
        const op = history.findLast((past) => `c${past.client}` === peer);
        if (op === undefined || !isLast(op)) return undefined;
        const isDue = history.some((past) => requestOf(past).op === after && past.status === "ok");
        if (after !== undefined && !isDue) return undefined;
        const { value = null } = data as { value?: string | null };
        const broken = staleness(history, { key: requestOf(op).key, value, call: op.call });
        return broken === undefined ? undefined : `at ${node}, ${broken}`;
      },
  };
}

export const holdsFresh = holdsNothingStale(
  "in the end no replica holds what an acknowledged put has replaced",
);

export const holdsFreshAfterRead = holdsNothingStale(
  "after a get no replica holds what an acknowledged put has replaced",
  "get",
);

export const replicasAgree: Invariant = {
  name: "in the end all replicas of a key hold the same value",
  on: ["reply"],
  start: () => {
    const first = new Map<string, { node: string; value: string | null }>();
    return ({ node, peer, data }, { history }) => {
      const op = history.findLast((past) => `c${past.client}` === peer);
      if (op === undefined || !isLast(op)) return undefined;
      const { key } = requestOf(op);
      const { value = null } = data as { value?: string | null };
      if (value !== null && !putsOf(history, key).some((put) => (put.input as Put).value === value))
        return `${node} holds ${JSON.stringify(value)} as ${key}, which was never put under that key`;
      const other = first.get(key) ?? { node, value };
      first.set(key, other);
      if (other.value === value) return undefined;
      return `${other.node} holds ${other.value} as ${key}, ${node} holds ${value}`;
    };
  },
};

/** The replicas whose final value is older than this acknowledged put. */
function replicasWithout({ history }: Run, put: Op): string[] {
  const { key } = requestOf(put);
  const older = putsOf(history, key).filter(({ status, ret }) => status === "ok" && ret < put.call);
  return history
    .filter((op) => isLast(op) && op.status === "ok" && op.call > put.ret)
    .filter((op) => {
      const value = valueOf(op);
      return value === null || older.some(({ input }) => (input as Put).value === value);
    })
    .map(({ node }) => node);
}

export function answersFinalLocals({ history }: Run): void {
  for (const op of history.filter(isLast)) {
    equal(op.status, "ok", `the result of the final local(${requestOf(op).key}) at ${op.node}`);
  }
}

/** For scenarios with one key, whose get comes after all puts and faults. */
export function agreeAfterRead({ history }: Run): void {
  if (!history.some((op) => requestOf(op).op === "get" && op.status === "ok")) return;
  const [first, ...others] = history.filter((op) => isLast(op) && op.status === "ok");
  for (const op of others) {
    equal(valueOf(op), valueOf(first!), `x at ${op.node} after a get, given x at ${first!.node}`);
  }
}

export function acknowledgedPutsSurvive(run: Run, { setup }: StoreScenario): void {
  const needed = setup?.w ?? 1;
  for (const op of run.history) {
    if (requestOf(op).op !== "put" || op.status !== "ok") continue;
    const without = replicasWithout(run, op);
    const name = (op.input as { value: string }).value;
    const rest = REPLICAS - without.length;
    holds(
      rest >= needed,
      `how many replicas hold x = ${name} or newer after a power cut`,
      `${needed} or more: it was acknowledged with w = ${needed}`,
      `${rest}, not ${without.join(", ")}`,
    );
  }
}

export function succeedsOnlyWithQuorum(
  { history }: Run,
  { nodes, setup, faults, ops }: StoreScenario,
): void {
  const { r, w } = setup ?? { r: 2, w: 2 };
  const away = awayIn(faults);
  const [node = 0] = ops.map((op) => op.node);
  const up = replicasOf("x", nodes).filter((i) => !away.includes(i)).length;
  for (const op of history) {
    const request = requestOf(op);
    const reply = op.output ?? op.reason;
    const setting = `${up} of ${REPLICAS} replicas are reachable, r = ${r}, w = ${w}, and n${node} is asked to ${request.op}`;
    if (request.op === "put" && up >= Math.max(r, w)) equal(reply, { ok: true }, setting);
    if (request.op === "put" && up < w) equal(reply, "unavailable", setting);
    if (request.op === "get" && up < r) equal(reply, "unavailable", setting);
    if (request.op === "get" && up >= r) equal(op.status, "ok", setting);
    if (request.op === "local") equal(op.status, "ok", setting);
    if (request.op === "local" && request.key === "y")
      equal(reply, { ok: true, value: null }, setting);
  }
}

/** The replicas that an outage takes away. */
function awayIn(faults: readonly Fault[]): number[] {
  return faults.flatMap((fault) => {
    if (fault.kind === "crash") return [fault.node];
    return fault.kind === "cut" ? [0, 1, 2].filter((i) => (fault.a & (1 << i)) !== 0) : [];
  });
}
