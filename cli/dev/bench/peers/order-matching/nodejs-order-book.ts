import { OrderBook as Peer, Side } from "nodejs-order-book";
import type * as Stub from "../../../../../katas/case-studies/order-matching/stub.ts";

export const note =
  "it also has stop orders and timestamps; its results are not converted to trades";

const SIDES = { buy: Side.BUY, sell: Side.SELL };

export class OrderBook {
  readonly #book = new Peer();

  limit(id: string, side: Stub.Side, price: number, size: number): unknown {
    return accepted(this.#book.limit({ id, side: SIDES[side], price, size }));
  }

  market(id: string, side: Stub.Side, size: number): unknown {
    return accepted(this.#book.market({ id, side: SIDES[side], size }));
  }

  cancel(id: string): unknown {
    return this.#book.cancel(id);
  }
}

/** It reports errors in its result, and a refused order would look fast. */
function accepted<Result extends { err: { message: string } | null }>(result: Result): Result {
  if (result.err !== null) throw new Error(result.err.message);
  return result;
}
