import unittest

from crawl_frontier import Frontier
from kata_kit import VirtualClock


class CrawlFrontierExamples(unittest.TestCase):
    def setUp(self) -> None:
        self.clock = VirtualClock()
        self.frontier = Frontier(clock=self.clock, delay_ms=10)

    def test_takes_each_page_once_however_it_is_spelled(self) -> None:
        self.assertIs(self.frontier.add("http://A.test/Docs#top", 0), True)
        self.assertEqual(self.frontier.next(), "http://a.test/Docs")
        self.assertIs(self.frontier.add("http://a.test/Docs", 0), False)

    def test_hands_out_the_highest_priority_first_then_the_oldest(self) -> None:
        self.frontier.add("http://a.test/", 1)
        self.frontier.add("http://b.test/", 5)
        self.frontier.add("http://c.test/", 1)
        self.assertEqual(self.frontier.next(), "http://b.test/")
        self.assertEqual(self.frontier.next(), "http://a.test/")

    def test_passes_over_a_host_that_is_busy(self) -> None:
        self.frontier.add("http://a.test/1", 9)
        self.frontier.add("http://a.test/2", 9)
        self.frontier.add("http://b.test/1", 0)
        self.assertEqual(self.frontier.next(), "http://a.test/1")
        self.assertEqual(self.frontier.next(), "http://b.test/1")
        self.assertIsNone(self.frontier.next())

    def test_lets_a_host_rest_even_if_it_had_no_pages_left(self) -> None:
        self.frontier.add("http://a.test/1", 0)
        self.frontier.next()
        self.clock.set(3)
        self.assertIs(self.frontier.done("http://a.test/1"), True)
        self.frontier.add("http://a.test/2", 0)
        self.assertIsNone(self.frontier.next())
        self.assertEqual(self.frontier.next_at(), 13)
        self.clock.set(13)
        self.assertEqual(self.frontier.next(), "http://a.test/2")


if __name__ == "__main__":
    unittest.main()
