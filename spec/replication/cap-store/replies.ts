/** The rules on whether, when and in what form a node replies. */
import { equal, holds, within, type Invariant, type Run } from "kata/harness";
import { byKey, describe, opsOf, TIMEOUT_MS, valueOf, type StoreScenario } from "./cluster.ts";

export const repliesInTime: Invariant = {
  name: "a node that stays up replies within timeoutMs",
  on: ["request", "reply", "crash", "give-up"],
  start: () => {
    const open = new Map<string | undefined, { node: string; at: number }>();
    return ({ kind, node, note: ticket, at }) => {
      for (const [name, request] of open) {
        if (at - request.at > TIMEOUT_MS) {
          return `${request.node} has not replied to the request it got at ${request.at} ms`;
        }
        if (kind !== "crash") break;
        if (request.node === node) open.delete(name);
      }
      if (kind === "request") open.set(ticket, { node, at });
      if (kind === "reply") open.delete(ticket);
      return undefined;
    };
  },
};

/** Rules 1 and 4. */
export function repliesAreValid(run: Run, { setup, profile }: StoreScenario): void {
  for (const ops of byKey(opsOf(run))) {
    const puts = ops.filter(({ input }) => input.op === "put");
    for (const op of ops) {
      if (op.told !== undefined) {
        holds(setup?.mode === "PC/EC", describe(op), "ok, in a PA mode", JSON.stringify(op.told));
        equal(op.told, { error: "unavailable" }, describe(op));
      }
      if (op.status !== "ok") continue;
      const value = valueOf(op);
      equal(op.output, op.input.op === "put" ? { ok: true } : { ok: true, value }, describe(op));
      const isPut = value === null || puts.some((put) => valueOf(put) === value);
      holds(isPut, describe(op), "null or a value put under this key", JSON.stringify(value));
      if (setup?.mode !== "PA/EL") continue;
      const waitedMs = op.returnedAt - op.calledAt - 2 * profile.base;
      equal(waitedMs, 0, `ms that the node took for ${describe(op)}`);
    }
  }
}

/** For scenarios in which one minority is down, or cut off as side `a`. */
export function onlyMajoritySucceeds(run: Run, { faults, profile }: StoreScenario): void {
  for (const op of opsOf(run)) {
    const node = Number(op.node.slice(1));
    const fault = faults.find((one) =>
      one.kind === "cut" ? (one.a & (1 << node)) !== 0 : one.kind === "crash" && one.node === node,
    );
    const reply = op.reason ?? "ok";
    if (fault?.kind !== "cut" && fault?.kind !== "crash") {
      equal(reply, "ok", `${describe(op)}, which can reach a majority`);
      continue;
    }
    const [startMs, endMs] = [op.calledAt + profile.base, fault.at + fault.for];
    if (startMs > endMs) equal(reply, "ok", `${describe(op)}, after the fault has ended`);
    if (fault.kind === "cut" && startMs > fault.at && startMs + TIMEOUT_MS < endMs) {
      equal(reply, "unavailable", `${describe(op)}, which is cut off from the majority`);
    }
  }
}

export function takesTwoRoundTrips(run: Run, { profile }: StoreScenario): void {
  for (const op of opsOf(run)) {
    equal(op.reason ?? "ok", "ok", `${describe(op)}, without faults`);
    const waitedMs = op.returnedAt - op.calledAt - 2 * profile.base;
    const what = `ms that the node took for ${describe(op)}`;
    within(waitedMs, 0, 4 * (profile.base + profile.jitter), what);
  }
}
