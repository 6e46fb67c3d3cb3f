/** Worked cases for `payment-ledger`: sizes and values that its generators do not reach. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/payment-ledger/stub.ts";
import { move } from "./model.ts";

export function historyCases({ Ledger }: Pick<typeof Stub, "Ledger">): WorkedCases {
  return {
    "a hold of 5 cents and 70,000 postings of 1 cent go to ana; the oldest are still known": () => {
      const ledger = new Ledger({ mayOverdraw: ["bank"] });
      ledger.hold("ride", "bank", "ana", 5);
      for (const i of upTo(70_000)) ledger.post(`k${i}`, move("bank", "ana", 1));
      equal(ledger.post("k0", move("bank", "ana", 1)), "replayed", "the first posting again");
      equal(ledger.reverse("undo", "k0"), "ok", "its reversal");
      equal(ledger.capture("fare", "ride", 5), "ok", "the capture");
      equal(ledger.history("ana").length, 70_002, "lines in ana's history");
      equal(ledger.balance("ana"), { posted: 70_004, available: 70_004 }, "her balance");
    },
  };
}
