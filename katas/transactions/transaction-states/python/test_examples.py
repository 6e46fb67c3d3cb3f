import unittest

from transaction_states import ConflictError, IllegalTransitionError, TransactionManager


class TransactionStatesExamples(unittest.TestCase):
    def test_goes_through_the_states_of_a_commit(self) -> None:
        db = TransactionManager()
        tx = db.begin()
        db.finish(tx)
        db.commit(tx)
        db.kill(tx)
        self.assertEqual(
            db.history(tx), ["active", "partially-committed", "committed", "terminated"]
        )

    def test_refuses_a_step_out_of_order(self) -> None:
        db = TransactionManager()
        tx = db.begin()
        with self.assertRaises(IllegalTransitionError):
            db.commit(tx)
        self.assertEqual(db.state(tx), "active")

    def test_shows_writes_to_others_only_after_the_commit(self) -> None:
        db = TransactionManager([("a", "1")])
        writer, reader = db.begin(), db.begin()
        db.write(writer, "a", None)
        db.write(writer, "b", "2")
        self.assertEqual((db.read(writer, "a"), db.read(reader, "a")), (None, "1"))
        db.finish(writer)
        db.commit(writer)
        self.assertEqual(db.committed(), [("b", "2")])

    def test_holds_a_lock_until_the_rollback(self) -> None:
        db = TransactionManager()
        first, second = db.begin(), db.begin()
        db.write(first, "a", "1")
        db.fail(first)
        with self.assertRaises(ConflictError):
            db.write(second, "a", "2")
        db.rollback(first)
        db.write(second, "a", "2")
        self.assertEqual(db.read(second, "a"), "2")

    def test_restarts_with_a_clean_slate(self) -> None:
        db = TransactionManager([("a", "1")])
        tx = db.begin()
        db.write(tx, "a", "2")
        db.fail(tx)
        db.rollback(tx)
        self.assertEqual(db.restart(tx), 2)
        self.assertEqual((db.state(tx), db.read(2, "a")), ("terminated", "1"))


if __name__ == "__main__":
    unittest.main()
