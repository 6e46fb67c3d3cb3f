import unittest

from base62_codec import decode, encode, encode_fixed, keyspace, scramble, unscramble


class Base62CodecExamples(unittest.TestCase):
    def test_encodes_a_number(self) -> None:
        self.assertEqual([encode(value) for value in (0, 61, 62, 11157)], ["0", "z", "10", "2tx"])

    def test_decodes_large_numbers_exactly(self) -> None:
        self.assertEqual(decode("002tx"), 11157)
        self.assertEqual(decode("LygHa16AHYF"), 2**64 - 1)

    def test_pads_to_a_fixed_width(self) -> None:
        self.assertEqual(keyspace(7), 3_521_614_606_208)
        self.assertEqual(encode_fixed(11157, 7), "00002tx")

    def test_refuses_what_it_cannot_represent(self) -> None:
        with self.assertRaises(ValueError):
            decode("2t-x")
        with self.assertRaises(ValueError):
            encode_fixed(62, 1)

    def test_scrambles_within_the_width_and_back(self) -> None:
        for value in range(62**2):
            hidden = scramble(value, 2, 42)
            self.assertIn(hidden, range(62**2))
            self.assertEqual(unscramble(hidden, 2, 42), value)

    def test_hides_the_step_from_one_number_to_the_next(self) -> None:
        steps = {scramble(value + 1, 7, 42) - scramble(value, 7, 42) for value in range(5)}
        self.assertEqual(len(steps), 5)


if __name__ == "__main__":
    unittest.main()
