/** Referees for the `allocate` calls of services, which may share out the numbers in any order. */
import { equal, holds, isErrorNamed } from "kata/harness";
import type { Referee, Request } from "kata/harness/async";
import type { KeyRange } from "../../../katas/case-studies/key-generation-service/stub.ts";
import { CUT_OFF, type ServiceSetup } from "./systems.ts";

/** Rules 1 and 5: ranges are disjoint, inside the keyspace, and short only at its end. */
export const disjoint: Referee<ServiceSetup> =
  (setup) =>
  ({ requests }) => {
    const ranges = granted(requests, setup);
    for (const [i, { name, first }] of ranges.slice(1).entries()) {
      const both = `the ranges of ${ranges[i]!.name} and ${name}`;
      holds(first >= ranges[i]!.end, both, "no overlap", `both contain ${first}`);
    }
  };

/** Rules 2, 3 and 5, without faults: no gaps, and no rejection until every number is gone. */
export const dense: Referee<ServiceSetup> =
  (setup) =>
  ({ requests, running }) => {
    if (running.length > 0) return;
    let end = 0n;
    for (const range of granted(requests, setup)) {
      equal(range.first, end, `the start of the range of ${range.name}, with all ranges sorted`);
      ({ end } = range);
    }
    const left = 62n ** BigInt(setup.keyLength) - end;
    for (const { name, status, outcome } of requests.filter(isRejected)) {
      holds(left === 0n, name, `a range: ${left} numbers are left`, status);
      const isExhausted = outcome instanceof Error && isErrorNamed(outcome, ["KeysExhaustedError"]);
      holds(isExhausted, name, "rejects with a KeysExhaustedError", status);
    }
  };

/** Rule 4, while numbers are left: a call rejects only with an error of the store. */
export const noOwnErrors: Referee<ServiceSetup> =
  () =>
  ({ settled, calls }) => {
    for (const { name, status, outcome } of settled.filter(isRejected)) {
      const isFromStore = calls.some((it) => isRejected(it) && it.outcome === outcome);
      holds(isFromStore, name, "a range, or the store's error", status);
    }
  };

/** Rule 4, without crashes: every error of the store reaches a caller. */
export const passesErrorsOn: Referee<ServiceSetup> =
  () =>
  ({ requests, calls, running }) => {
    for (const { name, outcome } of running.length > 0 ? [] : calls.filter(isRejected)) {
      const isReported = requests.some((it) => isRejected(it) && it.outcome === outcome);
      holds(isReported, `the error of ${name}`, "an allocate call rejects with it", "none does");
    }
  };

function isRejected({ state }: { state: string }): boolean {
  return state === "rejected";
}

/** The ranges that were returned, in ascending order. */
function granted(
  requests: readonly Request[],
  { keyLength }: ServiceSetup,
): { name: string; first: bigint; end: bigint }[] {
  const keyspace = 62n ** BigInt(keyLength);
  return requests
    .filter((it) => it.method === "allocate" && it.state === "resolved" && it.outcome !== CUT_OFF)
    .map(({ name, args, status, outcome }) => {
      const { first, count } = outcome as KeyRange;
      const isInside = typeof first === "bigint" && first >= 0n && first < keyspace;
      holds(isInside, name, `a range that starts at 0n to ${keyspace - 1n}n`, status);
      equal(count, Math.min(Number(args[1]), Number(keyspace - first)), `count of ${name}`);
      return { name, first, end: first + BigInt(count) };
    })
    .sort((a, b) => Number(a.first - b.first));
}
