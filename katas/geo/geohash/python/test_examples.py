import unittest

from geohash import Bounds, Point, bounds, cover, decode, encode, neighbors


class GeohashExamples(unittest.TestCase):
    def test_encodes_a_point(self) -> None:
        self.assertEqual(encode(42.605, -5.603, 1), "e")
        self.assertEqual(encode(42.605, -5.603, 5), "ezs42")

    def test_puts_a_border_in_the_cell_to_its_east_and_north(self) -> None:
        self.assertEqual(encode(0, 0, 3), "s00")
        self.assertEqual(encode(90, 180, 3), "zzz")

    def test_decodes_a_cell(self) -> None:
        self.assertEqual(bounds("s"), Bounds(south=0, west=0, north=45, east=45))
        self.assertEqual(decode("S0"), Point(lat=2.8125, lon=5.625))

    def test_finds_neighbors_also_at_the_edge_of_the_map(self) -> None:
        middle, corner = neighbors("s00"), neighbors("z")
        self.assertEqual((middle.n, middle.e, middle.sw), ("s02", "s01", "7zz"))
        self.assertEqual((corner.n, corner.e, corner.s), (None, "b", "x"))

    def test_covers_an_area(self) -> None:
        self.assertEqual(cover(Bounds(south=0, west=-10, north=45, east=10), 1, 100), ["e", "s"])
        self.assertEqual(cover(Bounds(south=0, west=170, north=45, east=-170), 1, 100), ["8", "x"])

    def test_refuses_bad_input_and_too_many_cells(self) -> None:
        with self.assertRaises(ValueError):
            encode(91, 0, 5)
        with self.assertRaises(ValueError):
            decode("sa")
        with self.assertRaises(ValueError):
            cover(Bounds(south=0, west=0, north=45, east=45), 2, 31)


if __name__ == "__main__":
    unittest.main()
