/** What a failed store and a closed transaction must refuse. */
import { fail } from "kata/harness";
import type * as Stub from "../../../katas/databases/write-ahead-log/stub.ts";

/** Any class of error will do. */
export function refused(what: string, run: () => unknown): void {
  try {
    run();
  } catch (error) {
    if (error instanceof Error) return;
  }
  fail(what, "throws an Error", "did not");
}

export function refusesCalls(tx: Stub.Tx, when: string): void {
  refused(`tx.get("a") ${when}`, () => tx.get("a"));
  refused(`tx.set("a", "9") ${when}`, () => tx.set("a", "9"));
  refused(`tx.delete("a") ${when}`, () => tx.delete("a"));
  refused(`tx.commit() ${when}`, () => tx.commit());
}
