import unittest

from bloom_filter import BloomFilter
from kata_kit import hash32


def new_filter() -> BloomFilter:
    return BloomFilter(expected_items=1_000, false_positive_rate=0.01, hash=hash32)


class BloomFilterExamples(unittest.TestCase):
    def test_sizes_itself_by_the_formulas(self) -> None:
        bloom = new_filter()
        self.assertIn(bloom.bit_count, range(9_586, 10_130))
        self.assertIn(bloom.hash_count, [6, 7, 8])

    def test_finds_a_key_once_it_is_added(self) -> None:
        bloom = new_filter()
        self.assertIs(bloom.has("a"), False)
        bloom.add("a")
        self.assertIs(bloom.has("a"), True)

    def test_has_few_false_positives_when_it_is_full(self) -> None:
        bloom = new_filter()
        for i in range(1_000):
            bloom.add(f"added-{i}")
        self.assertLessEqual(sum(bloom.has(f"other-{i}") for i in range(10_000)), 200)

    def test_merges_two_filters_into_a_new_one(self) -> None:
        empty, other = new_filter(), new_filter()
        other.add("a")
        self.assertIs(empty.union(other).has("a"), True)
        self.assertIs(empty.has("a"), False)

    def test_refuses_a_rate_of_1(self) -> None:
        with self.assertRaises(ValueError):
            BloomFilter(expected_items=1_000, false_positive_rate=1, hash=hash32)


if __name__ == "__main__":
    unittest.main()
