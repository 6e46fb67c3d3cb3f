import unittest

from kata_kit import VirtualClock
from trending_topics import Trend, TrendingTopics, normalize_topic


def new_trends(clock: VirtualClock, window_ms: int = 60) -> TrendingTopics:
    return TrendingTopics(clock=clock, window_ms=window_ms, refresh_ms=10, k=2, min_count=1)


class TrendingTopicsExamples(unittest.TestCase):
    def test_normalizes_a_topic(self) -> None:
        self.assertEqual(normalize_topic("  # World   CUP "), "world cup")
        self.assertEqual(normalize_topic("＃Ｃａｔｓ"), "cats")
        self.assertIsNone(normalize_topic(" # "))

    def test_shows_mentions_from_the_next_slot_on(self) -> None:
        clock = VirtualClock(3)
        trends = new_trends(clock)
        trends.record("#Cats", 5)
        clock.set(9)
        self.assertEqual(trends.count_of("cats"), 0)
        clock.set(10)
        self.assertEqual(trends.count_of("CATS"), 5)

    def test_drops_them_one_window_later(self) -> None:
        clock = VirtualClock(3)
        trends = new_trends(clock)
        trends.record("cats", 5)
        clock.set(69)
        self.assertEqual(trends.top(), [Trend("cats", count=5, previous=5)])
        clock.set(70)
        self.assertEqual(trends.top(), [])

    def test_ranks_by_count_then_by_the_faster_rise(self) -> None:
        clock = VirtualClock()
        trends = new_trends(clock)
        trends.record("ants", 2)
        clock.set(10)
        trends.record("bees", 2)
        trends.record("cats", 3)
        clock.set(20)
        self.assertEqual([trend.topic for trend in trends.top()], ["cats", "bees"])

    def test_refuses_a_window_that_is_not_a_whole_number_of_slots(self) -> None:
        with self.assertRaises(ValueError):
            new_trends(VirtualClock(), window_ms=65)


if __name__ == "__main__":
    unittest.main()
