/** More removes than the model can follow. */
import { equal, upTo, type WorkedCases } from "kata/harness";
import type * as Stub from "../../../katas/replication/shopping-cart/stub.ts";

export function removalCases({ Cart, reconcile }: typeof Stub): WorkedCases {
  return {
    "a cart is filled with 300 new SKUs and emptied, four times, and meets its old states": () => {
      const cart = new Cart("a");
      const old = ["a", "b", "c", "d"].map((round) => {
        for (const i of upTo(300)) cart.add(`${round}${i}`, 1);
        const full = JSON.parse(JSON.stringify(cart.state())) as Stub.Json;
        for (const i of upTo(300)) cart.remove(`${round}${i}`);
        return full;
      });
      const merged = reconcile([old[0]!, cart.state(), old[3]!]);
      equal(new Cart("b", merged).lines().length, 0, "the number of lines");
    },
  };
}
