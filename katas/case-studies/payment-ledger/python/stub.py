from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal


@dataclass(frozen=True)
class Entry:
    account: str
    # Negative takes from the account, positive adds to it. An integer, ±1 to ±10^12.
    cents: int


Result = Literal[
    "ok",
    "replayed",
    "key-conflict",
    "unbalanced",
    "insufficient-funds",
    "hold-not-open",
    "amount-too-large",
    "not-reversible",
]


@dataclass(frozen=True)
class Balance:
    posted: int
    available: int


@dataclass(frozen=True)
class Movement:
    key: str
    cents: int


class Ledger:
    def __init__(self, *, may_overdraw: Sequence[str]) -> None:
        """
        Args:
            may_overdraw: Accounts that may go below 0, such as the bank that money
                comes in from.
        """
        raise NotImplementedError("Ledger.__init__")

    def post(self, key: str, entries: Sequence[Entry]) -> Result:
        raise NotImplementedError("Ledger.post")

    def hold(self, key: str, source: str, target: str, cents: int) -> Result:
        """`cents` is an integer, 1–10^12."""
        raise NotImplementedError("Ledger.hold")

    def capture(self, key: str, hold_key: str, cents: int) -> Result:
        """`cents` is an integer, 0–10^12."""
        raise NotImplementedError("Ledger.capture")

    def reverse(self, key: str, posting_key: str) -> Result:
        raise NotImplementedError("Ledger.reverse")

    def balance(self, account: str) -> Balance:
        raise NotImplementedError("Ledger.balance")

    def history(self, account: str) -> list[Movement]:
        raise NotImplementedError("Ledger.history")
