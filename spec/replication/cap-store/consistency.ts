/** The rules on which values gets may return. Each put to a key has a value of its own. */
import { equal, fail, holds, type Run } from "kata/harness";
import {
  linearizable,
  register,
  stuckAsText,
  type Op,
  type RegisterInput,
} from "kata/harness/check";
import { byKey, describe, opsOf, valueOf, type StoreScenario } from "./cluster.ts";

type Value = string | null;

export function isLinearizable(run: Run): void {
  for (const ops of byKey(opsOf(run))) {
    const history = ops
      .filter(({ input, status }) => input.op === "put" || status === "ok")
      .map((op): Op<RegisterInput<Value>, Value | boolean> => {
        const { id, process, call, ret, status } = op;
        const value = valueOf(op);
        const input =
          op.input.op === "put" ? { op: "write" as const, value } : { op: "read" as const };
        return { id, process, call, ret, status, input, ...(status === "ok" && { output: value }) };
      });
    const result = linearizable(history, register<Value>(null));
    if (result.verdict !== "violation") continue;
    const what = `the requests for ${JSON.stringify(ops[0]?.input.key)}`;
    fail(what, "a linearizable history", stuckAsText(result.stuck));
  }
}

/** Rule 6: some order of versions must explain what each node did, one request after another. */
export function neverGoesBack(run: Run): void {
  for (const all of byKey(opsOf(run))) {
    const ops = all.filter(({ input, status }) => input.op === "put" || status === "ok");
    const above = new Map<Value, Map<Value, string>>();
    for (const first of ops.filter(({ status }) => status === "ok")) {
      for (const next of ops.filter(({ node, call }) => node === first.node && call > first.ret)) {
        const [lower, higher] = [valueOf(first), valueOf(next)];
        if (lower === higher || lower === null) continue;
        const pair = `${describe(first)}, then ${describe(next)}`;
        const conflict = higher === null ? [] : pathOf(above, higher, lower, new Set());
        const story = [...(conflict ?? []), pair].join("; ");
        holds(conflict === undefined, "the versions at each node", "they only rise", story);
        above.set(lower, (above.get(lower) ?? new Map<Value, string>()).set(higher, pair));
      }
    }
  }
}

/** The pairs of requests that put `to` above `from`, if any do. */
function pathOf(
  above: ReadonlyMap<Value, ReadonlyMap<Value, string>>,
  from: Value,
  to: Value,
  visited: Set<Value>,
): string[] | undefined {
  const direct = above.get(from)?.get(to);
  if (direct !== undefined) return [direct];
  visited.add(from);
  for (const [next, pair] of above.get(from) ?? []) {
    const rest = visited.has(next) ? undefined : pathOf(above, next, to, visited);
    if (rest !== undefined) return [pair, ...rest];
  }
  return undefined;
}

/** The final gets are those planned last. With `neverGoesBack`, they hold the highest version. */
export function finalGetsAgree(run: Run, scenario: StoreScenario): void {
  const finalMs = Math.max(...scenario.ops.map(({ at }) => at));
  const finals = opsOf(run).filter(
    ({ calledAt, input, status }) => calledAt >= finalMs && input.op === "get" && status === "ok",
  );
  for (const [first, ...others] of byKey(finals)) {
    for (const other of others) {
      equal(valueOf(other), valueOf(first!), `${describe(other)}, given ${describe(first!)}`);
    }
  }
}
