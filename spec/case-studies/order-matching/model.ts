/** The naive book that `order-matching` is compared with: one array in order of arrival, sorted when asked. */
import type * as Stub from "../../../katas/case-studies/order-matching/stub.ts";

interface Order {
  readonly id: string;
  readonly side: Stub.Side;
  readonly price: number;
  quantity: number;
}

export class NaiveBook implements Stub.OrderBook {
  #orders: Order[] = [];

  limit(id: string, side: Stub.Side, price: number, quantity: number): Stub.Outcome {
    const { trades, filled } = this.immediateOrCancel(id, side, price, quantity);
    if (filled < quantity) this.#orders.push({ id, side, price, quantity: quantity - filled });
    return { trades, filled, resting: quantity - filled };
  }

  open(id: string): number {
    return total(this.#orders.filter((order) => order.id === id));
  }

  cancel(id: string): number {
    const quantity = this.open(id);
    this.#orders = this.#orders.filter((order) => order.id !== id);
    return quantity;
  }

  best(): { bid: Stub.PriceLevel | null; ask: Stub.PriceLevel | null } {
    return { bid: this.depth("buy", 1)[0] ?? null, ask: this.depth("sell", 1)[0] ?? null };
  }

  depth(side: Stub.Side, count: number): Stub.PriceLevel[] {
    const sorted = this.#sorted(side);
    return [...new Set(sorted.map(({ price }) => price))].slice(0, count).map((price) => {
      const orders = sorted.filter((order) => order.price === price);
      return { price, quantity: total(orders), orders: orders.length };
    });
  }

  market(id: string, side: Stub.Side, quantity: number): Stub.Outcome {
    return this.immediateOrCancel(id, side, side === "buy" ? Infinity : 0, quantity);
  }

  immediateOrCancel(id: string, side: Stub.Side, price: number, quantity: number): Stub.Outcome {
    const trades: Stub.Trade[] = [];
    let filled = 0;
    for (const maker of this.makersFor(side, price)) {
      const traded = Math.min(maker.quantity, quantity - filled);
      if (traded > 0)
        trades.push({ maker: maker.id, taker: id, price: maker.price, quantity: traded });
      maker.quantity -= traded;
      filled += traded;
    }
    this.#orders = this.#orders.filter((order) => order.quantity > 0);
    return { trades, filled, resting: 0 };
  }

  fillOrKill(id: string, side: Stub.Side, price: number, quantity: number): Stub.Outcome {
    const isEnough = total(this.makersFor(side, price)) >= quantity;
    return this.immediateOrCancel(id, side, price, isEnough ? quantity : 0);
  }

  makersFor(side: Stub.Side, limit: number): Order[] {
    return side === "buy"
      ? this.#sorted("sell").filter(({ price }) => price <= limit)
      : this.#sorted("buy").filter(({ price }) => price >= limit);
  }

  /** The sort is stable, so orders at one price stay in order of arrival. */
  #sorted(side: Stub.Side): Order[] {
    const own = this.#orders.filter((order) => order.side === side);
    return own.sort((a, b) => (side === "buy" ? b.price - a.price : a.price - b.price));
  }
}

export function total(items: readonly { quantity: number }[]): number {
  return items.reduce((sum, { quantity }) => sum + quantity, 0);
}
