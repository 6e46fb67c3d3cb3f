import unittest

from order_matching import OrderBook, Outcome, Trade


class OrderMatchingExamples(unittest.TestCase):
    def test_trades_at_the_resting_order_s_price(self) -> None:
        book = OrderBook()
        self.assertEqual(book.limit("a", "buy", 100, 5), Outcome([], filled=0, resting=5))
        trade = Trade(maker="a", taker="x", price=100, quantity=5)
        self.assertEqual(book.limit("x", "sell", 90, 7), Outcome([trade], filled=5, resting=2))
        self.assertEqual((book.open("a"), book.open("x")), (0, 2))

    def test_takes_the_best_price_first_then_the_oldest_order(self) -> None:
        book = OrderBook()
        book.limit("a", "sell", 101, 5)
        book.limit("b", "sell", 100, 5)
        book.limit("c", "sell", 100, 5)
        trades = book.limit("x", "buy", 101, 7).trades
        self.assertEqual(trades, [Trade("b", "x", 100, 5), Trade("c", "x", 100, 2)])

    def test_cancels_what_is_still_open(self) -> None:
        book = OrderBook()
        book.limit("a", "sell", 100, 5)
        book.limit("x", "buy", 100, 2)
        self.assertEqual(book.cancel("a"), 3)
        self.assertEqual(book.cancel("a"), 0)
        self.assertEqual(book.limit("y", "buy", 100, 2).filled, 0)

    def test_adds_up_the_orders_at_each_price(self) -> None:
        book = OrderBook()
        book.limit("a", "buy", 99, 1)
        book.limit("b", "buy", 100, 2)
        book.limit("c", "buy", 100, 3)
        bid = book.best().bid
        self.assertEqual(bid and (bid.price, bid.quantity, bid.orders), (100, 5, 2))
        self.assertIsNone(book.best().ask)
        self.assertEqual([level.price for level in book.depth("buy", 5)], [100, 99])

    def test_drops_what_cannot_trade_at_once(self) -> None:
        book = OrderBook()
        book.limit("a", "sell", 100, 3)
        book.limit("b", "sell", 101, 5)
        outcomes = [
            book.fill_or_kill("x", "buy", 101, 9),
            book.immediate_or_cancel("y", "buy", 100, 9),
            book.market("z", "buy", 9),
        ]
        self.assertEqual([outcome.filled for outcome in outcomes], [0, 3, 5])
        self.assertEqual([outcome.resting for outcome in outcomes], [0, 0, 0])
        self.assertEqual((book.best().bid, book.best().ask), (None, None))


if __name__ == "__main__":
    unittest.main()
