/** Overlapping calls of several servers, and a referee that looks for an order to explain their answers. */
import { call, fail, verbatim } from "kata/harness";
import type { Referee, Request, Timeline } from "kata/harness/async";
import type * as Stub from "../../../katas/concurrency/atomic-counter/stub.ts";
import { storeOn } from "./stores.ts";

export interface Setup {
  readonly stored: number | null;
}
type Method = "add" | "takeIfBelow";
interface Servers extends Record<Method, (server: string, argument: number) => unknown> {
  readonly values: ReadonlyMap<string, number>;
}

export const SERVERS = ["server 1", "server 2", "server 3"];
/** The referee may try every order. */
const MAX_REQUESTS = 6;

export function openServers(it: typeof Stub, { stored }: Setup, t: Timeline): Servers {
  const values = new Map(stored === null ? [] : [["a", stored]]);
  const counters = SERVERS.map((server) => {
    const store = storeOn(values, (method, args, effect) =>
      t.port<[unknown], never>("store", { effect })(
        verbatim(`${server}: ${call(method, ...args).text}`),
      ),
    );
    return new it.AtomicCounter({ store, maxAttempts: 100 });
  });
  let requests = 0;
  const send =
    (method: Method): Servers[Method] =>
    (server, argument) =>
      (requests += 1) > MAX_REQUESTS
        ? t.skip
        : counters[SERVERS.indexOf(server)]![method]("a", argument);
  return { values, add: send("add"), takeIfBelow: send("takeIfBelow") };
}

export const oneAfterAnother: Referee<Setup, Servers> =
  ({ stored }) =>
  ({ subject, requests, running }) => {
    if (running.length > 0 || requests.some(({ state }) => state === "pending")) return;
    const [first, last] = [stored ?? 0, subject.values.get("a") ?? 0];
    const answers = requests.toSorted((a, b) => a.settledAt - b.settledAt);
    if (explains(answers, first, last)) return;
    const results = answers.map(({ state, outcome }) =>
      state === "resolved" ? String(outcome) : "a rejection",
    );
    fail(
      "the answers and the stored value",
      `what the calls give one after another, such as ${formatSerial(answers, first)}`,
      `${results.join(", ")}, and the counter is ${last}`,
    );
  };

function apply({ method, args }: Request, value: number): [result: unknown, next: number] {
  const argument = args[1] as number;
  if (method === "add") return [value + argument, value + argument];
  return value < argument ? [true, value + 1] : [false, value];
}

function explains(left: readonly Request[], value: number, last: number): boolean {
  if (left.length === 0) return value === last;
  return left.some((answer) => {
    const [result, next] = apply(answer, value);
    if (answer.state !== "resolved" || result !== answer.outcome) return false;
    if (left.some((it) => it.settledAt < answer.startedAt)) return false;
    return explains(
      left.filter((it) => it !== answer),
      next,
      last,
    );
  });
}

function formatSerial(answers: readonly Request[], first: number): string {
  let value = first;
  const results = answers.map((answer) => {
    const [result, next] = apply(answer, value);
    value = next;
    return String(result);
  });
  return `${results.join(", ")}, and the counter is ${value}`;
}
