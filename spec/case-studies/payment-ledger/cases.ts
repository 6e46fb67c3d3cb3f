/** Worked cases for `payment-ledger`: sizes and values that its generators do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/payment-ledger/stub.ts";
import { move } from "./model.ts";

export function historyCases({ Ledger }: Pick<typeof Stub, "Ledger">): WorkedCases {
  return {
    "a hold of 5 cents, 12,000 postings of 1 cent and 54,000 more holds go to ana; the oldest are still known":
      () => {
        const ledger = new Ledger({ mayOverdraw: ["bank"] });
        ledger.hold("ride", "bank", "ana", 5);
        for (const i of upTo(12_000)) ledger.post(`k${i}`, move("bank", "ana", 1));
        for (const i of upTo(54_000)) ledger.hold(`h${i}`, "bank", "ana", 1);
        equal(ledger.post("k0", move("bank", "ana", 1)), "replayed", "the first posting again");
        equal(ledger.reverse("undo", "k0"), "ok", "its reversal");
        equal(ledger.capture("fare", "ride", 5), "ok", "the capture");
        equal(ledger.history("ana").length, 12_002, "lines in ana's history");
        equal(ledger.balance("ana"), { posted: 12_004, available: 12_004 }, "her balance");
      },
    "postings of 2,200 entries share a key, and differ in one account": () => {
      const ledger = new Ledger({ mayOverdraw: ["bank"] });
      const payout = (toAna?: number): Stub.Entry[] =>
        Array.from({ length: 1_100 }, (_, i) =>
          move("bank", i === toAna ? "ana" : "shop", 1),
        ).flat();
      equal(ledger.post("K", payout()), "ok", "the first posting");
      for (const i of [550, 1_099])
        equal(
          ledger.post("K", payout(i)),
          "key-conflict",
          `with another account in entry ${2 * i + 2}`,
        );
      equal(ledger.post("K", payout()), "replayed", "the first posting again");
    },
  };
}
