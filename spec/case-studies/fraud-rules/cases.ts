/** Worked cases for `fraud-rules`: sizes and values that its generators do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import { VirtualClock } from "kata/kit";
import type * as Stub from "../../../katas/case-studies/fraud-rules/stub.ts";
import { fast, usual } from "./inputs.ts";

export function burstCases({ FraudEngine }: Pick<typeof Stub, "FraudEngine">): WorkedCases {
  return {
    "one IP address pays with 12,000 cards at once, at a limit of one card; window and dedupeMs are 10 ms":
      () => {
        const clock = new VirtualClock();
        const engine = new FraudEngine({
          clock,
          rules: [{ ...fast, per: "ip", measure: "card" }],
          dedupeMs: 10,
        });
        const pay = (i: number): string =>
          engine.evaluate(`p${i}`, { ...usual, card: `c${i}` }).decision;
        for (const i of upTo(12_000)) pay(i);
        equal(
          [pay(0), pay(11_999)],
          ["accept", "review"],
          "retries of the first and the last payment",
        );
        clock.set(10);
        equal(pay(11_999), "accept", "the last payment again, at 10 ms");
      },
  };
}
