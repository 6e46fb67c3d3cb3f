/**
 * Each side has a heap of prices, and each price a linked queue of orders. A map finds any order by ID,
 * so it can leave its queue without a search.
 *
 * Cost: O(1) per trade, new order or cancel, plus O(log p) when one of p prices appears or disappears.
 * `fillOrKill` first adds up the offers in O(p), and `depth` sorts the prices.
 * Invariant: a price is in the book only while it has orders, and its totals are the sums over them.
 */
import { Heap } from "kata/kit";
import type {
  Outcome,
  PriceLevel,
  Side,
  Trade,
} from "../../../katas/case-studies/order-matching/stub.ts";

const MOST = 1e9;

interface Order {
  readonly id: string;
  readonly half: HalfBook;
  readonly queue: Queue;
  quantity: number;
  previous: Order | undefined;
  next: Order | undefined;
}

interface Queue {
  readonly price: number;
  quantity: number;
  orders: number;
  first: Order | undefined;
  last: Order | undefined;
}

/** The bids or the asks. */
class HalfBook {
  /** Negative if the first price is better. */
  readonly compare: (a: number, b: number) => number;
  readonly queues = new Map<number, Queue>();
  readonly #byPrice = new Heap<Queue>((a, b) => this.compare(a.price, b.price));

  constructor(compare: (a: number, b: number) => number) {
    this.compare = compare;
  }

  best(): Queue | undefined {
    return this.#byPrice.peek();
  }

  add(id: string, price: number, quantity: number): Order {
    const queue = this.queues.get(price) ?? this.#openQueue(price);
    const order = { id, half: this, queue, quantity, previous: queue.last, next: undefined };
    if (queue.last === undefined) queue.first = order;
    else queue.last.next = order;
    queue.last = order;
    queue.quantity += quantity;
    queue.orders += 1;
    return order;
  }

  unlink({ queue, previous, next }: Order): void {
    if (previous === undefined) queue.first = next;
    else previous.next = next;
    if (next === undefined) queue.last = previous;
    else next.previous = previous;
    queue.orders -= 1;
    if (queue.orders > 0) return;
    this.queues.delete(queue.price);
    this.#byPrice.delete(queue);
  }

  #openQueue(price: number): Queue {
    const queue = { price, quantity: 0, orders: 0, first: undefined, last: undefined };
    this.queues.set(price, queue);
    this.#byPrice.add(queue);
    return queue;
  }
}

export class OrderBook {
  readonly #halves = { buy: new HalfBook((a, b) => b - a), sell: new HalfBook((a, b) => a - b) };
  readonly #orders = new Map<string, Order>();

  limit(id: string, side: Side, price: number, quantity: number): Outcome {
    const { trades, filled } = this.immediateOrCancel(id, side, price, quantity);
    const resting = quantity - filled;
    if (resting > 0) this.#orders.set(id, this.#halves[side].add(id, price, resting));
    return { trades, filled, resting };
  }

  open(id: string): number {
    return this.#orders.get(id)?.quantity ?? 0;
  }

  cancel(id: string): number {
    const order = this.#orders.get(id);
    if (order === undefined) return 0;
    const { quantity } = order;
    this.#reduce(order, quantity);
    return quantity;
  }

  best(): { bid: PriceLevel | null; ask: PriceLevel | null } {
    const [bid, ask] = [this.#halves.buy.best(), this.#halves.sell.best()];
    return { bid: bid ? summaryOf(bid) : null, ask: ask ? summaryOf(ask) : null };
  }

  depth(side: Side, count: number): PriceLevel[] {
    requireInteger("count", count, 0);
    const { queues, compare } = this.#halves[side];
    const sorted = [...queues.values()].sort((a, b) => compare(a.price, b.price));
    return sorted.slice(0, count).map(summaryOf);
  }

  market(id: string, side: Side, quantity: number): Outcome {
    return this.immediateOrCancel(id, side, side === "buy" ? MOST : 1, quantity);
  }

  immediateOrCancel(id: string, side: Side, price: number, quantity: number): Outcome {
    this.#requireNewOrder(id, price, quantity);
    const makers = this.#opposite(side);
    const trades: Trade[] = [];
    let filled = 0;
    while (filled < quantity) {
      const maker = makers.best()?.first;
      if (maker === undefined || makers.compare(maker.queue.price, price) > 0) break;
      const traded = Math.min(maker.quantity, quantity - filled);
      trades.push({ maker: maker.id, taker: id, price: maker.queue.price, quantity: traded });
      this.#reduce(maker, traded);
      filled += traded;
    }
    return { trades, filled, resting: 0 };
  }

  fillOrKill(id: string, side: Side, price: number, quantity: number): Outcome {
    this.#requireNewOrder(id, price, quantity);
    const { queues, compare } = this.#opposite(side);
    let offered = 0;
    for (const queue of queues.values()) {
      if (compare(queue.price, price) <= 0) offered += queue.quantity;
    }
    if (offered < quantity) return { trades: [], filled: 0, resting: 0 };
    return this.immediateOrCancel(id, side, price, quantity);
  }

  #opposite(side: Side): HalfBook {
    return side === "buy" ? this.#halves.sell : this.#halves.buy;
  }

  /** Trades and cancellations both come here, so the totals cannot drift. */
  #reduce(order: Order, quantity: number): void {
    order.quantity -= quantity;
    order.queue.quantity -= quantity;
    if (order.quantity > 0) return;
    order.half.unlink(order);
    this.#orders.delete(order.id);
  }

  #requireNewOrder(id: string, price: number, quantity: number): void {
    requireInteger("price", price, 1);
    requireInteger("quantity", quantity, 1);
    if (id === "" || this.#orders.has(id))
      throw new RangeError(`the ID "${id}" is empty or in use`);
  }
}

function summaryOf({ price, quantity, orders }: Queue): PriceLevel {
  return { price, quantity, orders };
}

function requireInteger(name: string, value: number, min: number): void {
  if (!Number.isInteger(value) || value < min || value > MOST) {
    throw new RangeError(`${name} must be an integer from ${min} to ${MOST}, got ${value}`);
  }
}
