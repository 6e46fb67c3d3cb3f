import unittest

from payment_ledger import Balance, Entry, Ledger, Movement


def move(source: str, target: str, cents: int) -> list[Entry]:
    return [Entry(source, -cents), Entry(target, cents)]


class PaymentLedgerExamples(unittest.TestCase):
    def setUp(self) -> None:
        self.ledger = Ledger(may_overdraw=["bank"])
        self.ledger.post("top-up", move("bank", "ana", 500))

    def test_moves_money_from_one_account_to_another(self) -> None:
        self.assertEqual(self.ledger.balance("ana"), Balance(posted=500, available=500))
        self.assertEqual(self.ledger.balance("bank"), Balance(posted=-500, available=-500))

    def test_refuses_to_create_money_or_to_spend_what_is_not_there(self) -> None:
        with_fee = [*move("ana", "shop", 100), Entry("fees", 3)]
        self.assertEqual(self.ledger.post("order-1", with_fee), "unbalanced")
        self.assertEqual(
            self.ledger.post("order-2", move("ana", "shop", 501)), "insufficient-funds"
        )
        self.assertEqual(self.ledger.balance("shop").posted, 0)

    def test_applies_a_repeated_request_once(self) -> None:
        self.assertEqual(self.ledger.post("top-up", move("bank", "ana", 500)), "replayed")
        self.assertEqual(self.ledger.post("top-up", move("bank", "ana", 900)), "key-conflict")
        self.assertEqual(self.ledger.balance("ana").posted, 500)

    def test_holds_money_then_captures_a_part_of_it(self) -> None:
        self.assertEqual(self.ledger.hold("ride", "ana", "driver", 500), "ok")
        self.assertEqual(self.ledger.balance("ana"), Balance(posted=500, available=0))
        self.assertEqual(self.ledger.capture("fare", "ride", 420), "ok")
        self.assertEqual(self.ledger.balance("ana"), Balance(posted=80, available=80))
        self.assertEqual(self.ledger.capture("tip", "ride", 80), "hold-not-open")

    def test_undoes_a_posting_by_adding_another(self) -> None:
        self.assertEqual(self.ledger.reverse("undo", "top-up"), "ok")
        self.assertEqual(
            self.ledger.history("ana"), [Movement("top-up", 500), Movement("undo", -500)]
        )


if __name__ == "__main__":
    unittest.main()
