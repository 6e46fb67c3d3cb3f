import unittest

from cursor_pagination import CursorError, Page, PagedIndex, Row


def index_of(**sort_keys: float) -> PagedIndex:
    index = PagedIndex()
    for id, sort_key in sort_keys.items():
        index.upsert(Row(id, sort_key))
    return index


def ids(page: Page) -> list[str]:
    return [row.id for row in page.items]


class CursorPaginationExamples(unittest.TestCase):
    def test_lists_rows_by_sort_key_then_by_id_largest_first_by_default(self) -> None:
        index = index_of(b=1, c=0, a=1)
        self.assertEqual(ids(index.list(limit=5, order="asc")), ["c", "a", "b"])
        self.assertEqual(ids(index.list(limit=5)), ["b", "a", "c"])

    def test_moves_and_removes_rows(self) -> None:
        index = index_of(a=1, b=2, c=3)
        index.upsert(Row("a", 9))
        self.assertEqual([index.remove("b"), index.remove("b"), index.size], [True, False, 2])
        self.assertEqual(ids(index.list(limit=5)), ["a", "c"])

    def test_continues_inside_a_run_of_equal_keys_and_stops_after_a_full_last_page(self) -> None:
        index = index_of(a=1, b=1, c=1, d=1)
        first = index.list(limit=2)
        second = index.list(limit=2, cursor=first.next_cursor)
        self.assertEqual(ids(second), ["b", "a"])
        self.assertIsNone(second.next_cursor)

    def test_continues_on_another_index_where_the_row_of_the_cursor_is_gone(self) -> None:
        cursor = index_of(a=1, b=2, c=3).list(limit=2, order="asc").next_cursor
        self.assertEqual(ids(index_of(a=1, c=3).list(limit=2, order="asc", cursor=cursor)), ["c"])

    def test_refuses_a_cursor_from_the_other_order(self) -> None:
        index = index_of(a=1, b=2)
        cursor = index.list(limit=1, order="asc").next_cursor
        with self.assertRaises(CursorError):
            index.list(limit=1, order="desc", cursor=cursor)


if __name__ == "__main__":
    unittest.main()
