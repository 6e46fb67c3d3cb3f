/** Referees for limit orders. They accept any choice of maker, and judge only quantities or only prices. */
import { equal, holds, within, type Step } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/order-matching/stub.ts";
import { total } from "./model.ts";

type Referee = (step: Step, answer: unknown) => void;
type Arguments = [id: string, side: Stub.Side, price: number, quantity: number];

/** Each lot is traded or open, a trade joins opposite sides, and no bid reaches an ask. */
export function balance(): Referee {
  const orders = new Map<string, { side: Stub.Side; price: number; open: number }>();
  const pricesOf = (side: Stub.Side): number[] =>
    [...orders.values()].filter((it) => it.side === side && it.open > 0).map(({ price }) => price);
  return ({ method, args }, answer) => {
    const [id, side, price, quantity] = args as Arguments;
    if (method === "open") return equal(answer, orders.get(id)?.open ?? 0, "");
    const { trades, filled, resting } = answer as Stub.Outcome;
    equal(filled, total(trades), "filled, the sum of the trades");
    equal(filled + resting, quantity, "filled + resting");
    for (const trade of trades) {
      const maker = orders.get(trade.maker);
      const offered = maker !== undefined && maker.side !== side ? maker.open : 0;
      within(trade.quantity, 1, offered, `the quantity traded with ${trade.maker}`);
      maker!.open -= trade.quantity;
    }
    orders.set(id, { side, price, open: resting });
    const [bid, ask] = [Math.max(...pricesOf("buy")), Math.min(...pricesOf("sell"))];
    holds(
      bid < ask,
      "the book",
      "every bid below every ask",
      `a bid at ${bid} and an ask at ${ask}`,
    );
  };
}

export function prices(): Referee {
  const limits = new Map<string, number>();
  return ({ method, args }, answer) => {
    if (method === "open") return;
    const [id, side, limit] = args as Arguments;
    for (const { maker, price } of (answer as Stub.Outcome).trades) {
      const what = `the price of the trade with ${maker}`;
      equal(price, limits.get(maker), what);
      within(price, side === "buy" ? 1 : limit, side === "buy" ? limit : 1e9, what);
    }
    limits.set(id, limit);
  };
}
