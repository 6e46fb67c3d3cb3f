import unittest

from typeahead import Suggestion, Typeahead, fold


def filled() -> Typeahead:
    box = Typeahead()
    box.record("uber", 5)
    box.record("uber eats", 3)
    box.record("uber driver", 3)
    box.record("ubuntu", 4)
    return box


def texts(suggestions: list[Suggestion]) -> list[str]:
    return [suggestion.text for suggestion in suggestions]


class TypeaheadExamples(unittest.TestCase):
    def test_folds_case_accents_typed_in_two_parts_and_whitespace(self) -> None:
        self.assertEqual(fold("  Cafe\u0301 \t NOIR "), "caf\u00e9 noir")

    def test_adds_up_weights_and_forgets_a_text_that_has_none(self) -> None:
        box = filled()
        box.record("UBER")
        box.record("ubuntu", -9)
        self.assertEqual((box.weight_of("uber"), box.weight_of("ubuntu"), box.size), (6, 0, 3))

    def test_suggests_by_weight_then_by_text(self) -> None:
        self.assertEqual(
            filled().suggest("ub", 3),
            [Suggestion("uber", 5), Suggestion("ubuntu", 4), Suggestion("uber driver", 3)],
        )

    def test_takes_a_trailing_space_as_a_request_for_the_next_word(self) -> None:
        self.assertEqual(texts(filled().suggest("Uber  ", 5)), ["uber driver", "uber eats"])

    def test_moves_others_up_when_a_text_falls_or_is_removed(self) -> None:
        box = filled()
        box.record("uber", -4)
        self.assertIs(box.remove("ubuntu"), True)
        self.assertEqual(texts(box.suggest("u", 2)), ["uber driver", "uber eats"])

    def test_refuses_a_k_above_maxk(self) -> None:
        box = filled()
        with self.assertRaises(ValueError):
            box.suggest("u", 11)


if __name__ == "__main__":
    unittest.main()
