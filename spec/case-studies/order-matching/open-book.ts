/** Builds the book that a script is played on. Its answers keep only the fields that the interface names. */
import { equal, withSteps } from "kata/harness";
import type * as Stub from "../../../katas/case-studies/order-matching/stub.ts";

type Limit = Parameters<Stub.OrderBook["limit"]>;

const levelOf = (level: Stub.PriceLevel | null): unknown =>
  level && { price: level.price, quantity: level.quantity, orders: level.orders };

const outcomeOf = ({ trades, filled, resting }: Stub.Outcome): Stub.Outcome => ({
  trades: trades.map(({ maker, taker, price, quantity }) => ({ maker, taker, price, quantity })),
  filled,
  resting,
});

export function openBook(
  { OrderBook }: Pick<typeof Stub, "OrderBook">,
  keepsResults = false,
): object {
  const book = new OrderBook();
  let checkLastLook = (): void => {};
  /** With `keepsResults`, the result must still be the same at the next look. */
  const look = <Result>(
    name: string,
    result: Result,
    fieldsOf: (it: Result) => unknown,
  ): unknown => {
    if (keepsResults) checkLastLook();
    const fields = fieldsOf(result);
    checkLastLook = () => equal(fieldsOf(result), fields, `the earlier result of ${name}`);
    return fields;
  };
  return withSteps(book, {
    limit: (...args: Limit) => outcomeOf(book.limit(...args)),
    immediateOrCancel: (...args: Limit) => outcomeOf(book.immediateOrCancel(...args)),
    fillOrKill: (...args: Limit) => outcomeOf(book.fillOrKill(...args)),
    market: (id: string, side: Stub.Side, lots: number) => outcomeOf(book.market(id, side, lots)),
    best: () =>
      look("best", book.best(), ({ bid, ask }) => ({ bid: levelOf(bid), ask: levelOf(ask) })),
    depth: (side: Stub.Side, count: number) =>
      look("depth", book.depth(side, count), (levels) => levels.map(levelOf)),
  });
}
