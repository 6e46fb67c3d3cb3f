import math
import unittest
from dataclasses import replace

from capacity_estimator import Load, Workload, estimate, format_bytes, servers_needed

# 864,000 actions a day are 10 per second.
BLOG = Workload(
    daily_users=86_400,
    actions_per_user_per_day=10,
    write_fraction=0.25,
    bytes_per_write=100,
    bytes_per_read=1_000,
    retention_days=10,
)


class CapacityEstimatorExamples(unittest.TestCase):
    def test_turns_daily_users_into_requests_per_second(self) -> None:
        result = estimate(replace(BLOG, peak_factor=3))
        self.assertAlmostEqual(result.writes_per_second, 2.5)
        self.assertAlmostEqual(result.reads_per_second, 7.5)
        self.assertAlmostEqual(result.peak_requests_per_second, 30)

    def test_adds_up_storage_and_bandwidth(self) -> None:
        result = estimate(replace(BLOG, media_fraction=0.5, bytes_per_media=1_800, replication=3))
        self.assertAlmostEqual(result.new_bytes_per_day, 216_000_000, places=2)
        self.assertAlmostEqual(result.stored_bytes, 6_480_000_000, places=2)
        self.assertAlmostEqual(result.ingress_bytes_per_second, 2_500)
        self.assertAlmostEqual(result.egress_bytes_per_second, 7_500)

    def test_rounds_servers_up_but_not_when_they_fit_exactly(self) -> None:
        load = Load(
            requests_per_second=2_000, service_time_ms=50, slots_per_server=16, max_utilization=0.5
        )
        self.assertEqual(servers_needed(load), 13)
        exact = replace(load, requests_per_second=80, service_time_ms=1_000)
        self.assertEqual(servers_needed(exact), 10)

    def test_polish_formats_bytes_with_three_significant_digits(self) -> None:
        self.assertIn(format_bytes(123_456), ["123 KB", "123 kB"])
        self.assertEqual(format_bytes(999_999), "1 MB")
        self.assertEqual(format_bytes(1_013, 1024), "1013 B")

    def test_polish_refuses_numbers_that_make_no_sense(self) -> None:
        with self.assertRaises(ValueError):
            estimate(replace(BLOG, write_fraction=25))
        with self.assertRaises(ValueError):
            format_bytes(math.nan)


if __name__ == "__main__":
    unittest.main()
