import unittest

from kata_kit import VirtualClock
from seat_holds import Counts, Hold, Sale, Seat, SeatMap

FIRST, SECOND = Seat(row=0, seat=0), Seat(row=0, seat=1)


def granted(hold: Hold | None) -> Hold:
    assert hold is not None, "the hold was refused"
    return hold


class SeatHoldsExamples(unittest.TestCase):
    def setUp(self) -> None:
        self.clock = VirtualClock()
        self.hall = SeatMap(clock=self.clock, rows=[5, 3], hold_ms=10)

    def test_holds_all_the_seats_or_none(self) -> None:
        hold = granted(self.hall.hold("ana", [SECOND]))
        self.assertEqual((hold.seats, hold.expires_at_ms), ([SECOND], 10))
        self.assertIsNone(self.hall.hold("ben", [FIRST, SECOND]))
        self.assertEqual(self.hall.state(FIRST), "free")
        self.assertEqual(self.hall.counts(), Counts(free=7, held=1, sold=0))

    def test_frees_the_seats_of_a_hold_that_is_released_or_expired(self) -> None:
        ana = granted(self.hall.hold("ana", [FIRST]))
        self.assertIs(self.hall.release(ana.id), True)
        ben = granted(self.hall.hold("ben", [FIRST]))
        self.clock.set(10)
        self.assertEqual(self.hall.state(FIRST), "free")
        self.assertIsNone(self.hall.confirm(ben.id, "order-1"))

    def test_answers_a_repeated_payment_with_the_same_sale(self) -> None:
        hold = granted(self.hall.hold("ana", [FIRST]))
        sale = Sale("order-1", "ana", [FIRST], sold_at_ms=9)
        self.clock.set(9)
        self.assertEqual(self.hall.confirm(hold.id, "order-1"), sale)
        self.clock.set(500)
        self.assertEqual(self.hall.confirm(hold.id, "order-1"), sale)
        self.assertIsNone(self.hall.confirm(hold.id, "order-2"))

    def test_counts_bought_seats_against_the_limit_of_the_buyer(self) -> None:
        strict = SeatMap(clock=self.clock, rows=[5, 3], hold_ms=10, max_per_buyer=1)
        strict.confirm(granted(strict.hold("ana", [FIRST])).id, "order-1")
        self.assertIsNone(strict.hold("ana", [SECOND]))

    def test_seats_a_group_in_the_shortest_run_that_fits(self) -> None:
        self.assertEqual(granted(self.hall.hold_together("ana", 2)).seats, [Seat(1, 0), Seat(1, 1)])
        self.assertEqual(granted(self.hall.hold_together("ben", 2)).seats, [FIRST, SECOND])
        self.assertEqual(granted(self.hall.hold_together("cy", 1)).seats, [Seat(1, 2)])
        self.assertIsNone(self.hall.hold_together("di", 4))


if __name__ == "__main__":
    unittest.main()
