import math
import unittest

from inverted_index import InvertedIndex, tokenize


def filled() -> InvertedIndex:
    index = InvertedIndex()
    index.add("d1", "Red red blue")
    index.add("d2", "Blue")
    index.add("d3", "Green, blue sky")
    return index


class InvertedIndexExamples(unittest.TestCase):
    def test_splits_text_into_lowercase_tokens(self) -> None:
        self.assertEqual(tokenize("Café e-mail, 2 times!"), ["café", "e", "mail", "2", "times"])

    def test_matches_documents_that_have_all_the_words(self) -> None:
        self.assertEqual(filled().match("blue"), ["d1", "d2", "d3"])
        self.assertEqual(filled().match("sky green"), ["d3"])

    def test_understands_phrases_and_negations(self) -> None:
        self.assertEqual(filled().match('"red blue"'), ["d1"])
        self.assertEqual(filled().match('"green sky"'), [])
        self.assertEqual(filled().match('-red -"blue sky"'), ["d2"])

    def test_ranks_shorter_documents_first_and_ties_by_id(self) -> None:
        hits = filled().search("blue")
        self.assertEqual([hit.id for hit in hits], ["d2", "d1", "d3"])
        self.assertAlmostEqual(hits[0].score, 0.17427, places=4)

    def test_forgets_replaced_and_removed_text(self) -> None:
        index = filled()
        index.add("d1", "yellow")
        self.assertIs(index.remove("d3"), True)
        self.assertEqual(index.match("red"), [])
        self.assertAlmostEqual(index.search("blue")[0].score, math.log(2))


if __name__ == "__main__":
    unittest.main()
