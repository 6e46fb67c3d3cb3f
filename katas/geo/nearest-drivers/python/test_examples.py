import math
import unittest

from kata_kit import VirtualClock
from nearest_drivers import DriverIndex, Hit, haversine


def ids(hits: list[Hit]) -> list[str]:
    return [hit.driver_id for hit in hits]


class NearestDriversExamples(unittest.TestCase):
    def test_measures_distances_on_the_globe(self) -> None:
        self.assertAlmostEqual(haversine(0, 0, 0, 1), 111_195, places=0)
        self.assertAlmostEqual(haversine(0, 179.9, 0, -179.9), 22_239, places=0)

    def test_finds_the_nearest_drivers_within_a_distance(self) -> None:
        index = DriverIndex(clock=VirtualClock(), stale_ms=1_000)
        index.update("far", 0, 0.03)
        index.update("near", 0, 0.01)
        index.update("between", 0.02, 0)
        self.assertEqual(ids(index.nearest(0, 0, 2, math.inf)), ["near", "between"])
        self.assertEqual(ids(index.nearest(0, 0, 2, 2_000)), ["near"])

    def test_moves_and_removes_drivers(self) -> None:
        index = DriverIndex(clock=VirtualClock(), stale_ms=1_000)
        index.update("a", 10, 10)
        index.update("b", 20, 20)
        index.update("a", 30, 30)
        self.assertEqual(ids(index.nearest(10, 10, 5, math.inf)), ["b", "a"])
        self.assertIs(index.remove("b"), True)
        self.assertEqual(index.size, 1)

    def test_looks_over_a_pole(self) -> None:
        index = DriverIndex(clock=VirtualClock(), stale_ms=1_000)
        index.update("south", 89, 0)
        index.update("across", 89.9, 180)
        self.assertEqual(ids(index.nearest(89.9, 0, 1, math.inf)), ["across"])

    def test_forgets_a_silent_driver(self) -> None:
        clock = VirtualClock()
        index = DriverIndex(clock=clock, stale_ms=1_000)
        index.update("a", 0, 0)
        clock.set(999)
        self.assertEqual(index.size, 1)
        clock.set(1_000)
        self.assertEqual(index.nearest(0, 0, 1, math.inf), [])


if __name__ == "__main__":
    unittest.main()
