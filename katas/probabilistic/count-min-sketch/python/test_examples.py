import unittest

from count_min_sketch import CountMinSketch
from kata_kit import hash32


def new_sketch() -> CountMinSketch:
    return CountMinSketch(epsilon=0.01, delta=0.01, hash=hash32)


class CountMinSketchExamples(unittest.TestCase):
    def test_sizes_itself_by_the_formulas(self) -> None:
        sketch = new_sketch()
        self.assertIn(sketch.width, range(272, 287))
        self.assertIn(sketch.depth, [5, 6])

    def test_counts_a_single_key_exactly(self) -> None:
        sketch = new_sketch()
        sketch.add("a")
        sketch.add("a", 4)
        self.assertEqual((sketch.estimate("a"), sketch.total), (5, 5))

    def test_rarely_mistakes_a_key_for_a_popular_one(self) -> None:
        sketch = new_sketch()
        for i in range(10):
            sketch.add(f"popular-{i}", 1_000)
        self.assertLessEqual(sum(sketch.estimate(f"other-{i}") > 100 for i in range(2_000)), 20)

    def test_adds_another_sketch_to_its_own_counts(self) -> None:
        mine, other = new_sketch(), new_sketch()
        mine.add("a", 2)
        other.add("a", 3)
        mine.merge(other)
        self.assertEqual((mine.estimate("a"), mine.total, other.estimate("a")), (5, 5, 3))

    def test_refuses_a_count_of_0(self) -> None:
        sketch = new_sketch()
        with self.assertRaises(ValueError):
            sketch.add("a", 0)


if __name__ == "__main__":
    unittest.main()
