"""Double entry: money only moves, in postings that add up to 0. Every request goes through `_once`,
which makes retries safe, and every posting through `_book`, the only code that changes `posted`.

Cost: O(1) per entry; `history` copies the account's lines.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Literal, NamedTuple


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


_MAX_CENTS = 10**12


@dataclass
class _Account:
    posted: int = 0
    held: int = 0
    lines: list[Movement] = field(default_factory=list)


class _Hold(NamedTuple):
    source: str
    target: str
    cents: int


class Ledger:
    def __init__(self, *, may_overdraw: Sequence[str]) -> None:
        self._may_overdraw = frozenset(may_overdraw)
        self._accounts: defaultdict[str, _Account] = defaultdict(_Account)
        self._requests: dict[str, tuple[object, ...]] = {}
        self._holds: dict[str, _Hold] = {}
        self._reversible: dict[str, Sequence[Entry]] = {}

    def post(self, key: str, entries: Sequence[Entry]) -> Result:
        if len(entries) < 2:
            raise ValueError("a posting needs at least two entries")
        for entry in entries:
            _require_int("the size of an entry", abs(entry.cents), 1, _MAX_CENTS)
        return self._once(key, self._post, tuple(entries))

    def hold(self, key: str, source: str, target: str, cents: int) -> Result:
        _require_int("cents", cents, 1, _MAX_CENTS)
        return self._once(key, self._hold, _Hold(source, target, cents))

    def capture(self, key: str, hold_key: str, cents: int) -> Result:
        _require_int("cents", cents, 0, _MAX_CENTS)
        return self._once(key, self._capture, hold_key, cents)

    def reverse(self, key: str, posting_key: str) -> Result:
        return self._once(key, self._reverse, posting_key)

    def balance(self, account: str) -> Balance:
        books = self._accounts[account]
        return Balance(posted=books.posted, available=books.posted - books.held)

    def history(self, account: str) -> list[Movement]:
        return list(self._accounts[account].lines)

    def _once(self, key: str, action: Callable[..., Result], *args: object) -> Result:
        request = (action, *args)
        if key in self._requests:
            return "replayed" if self._requests[key] == request else "key-conflict"
        result = action(key, *args)
        if result == "ok":
            self._requests[key] = request
        return result

    def _post(self, key: str, entries: Sequence[Entry]) -> Result:
        result = self._book(key, entries)
        if result == "ok":
            self._reversible[key] = entries
        return result

    def _hold(self, key: str, hold: _Hold) -> Result:
        if not self._can_afford(hold.source, -hold.cents):
            return "insufficient-funds"
        self._accounts[hold.source].held += hold.cents
        self._holds[key] = hold
        return "ok"

    def _capture(self, key: str, hold_key: str, cents: int) -> Result:
        hold = self._holds.get(hold_key)
        if hold is None:
            return "hold-not-open"
        if cents > hold.cents:
            return "amount-too-large"
        del self._holds[hold_key]
        self._accounts[hold.source].held -= hold.cents
        if cents == 0:
            return "ok"
        return self._post(key, [Entry(hold.source, -cents), Entry(hold.target, cents)])

    def _reverse(self, key: str, posting_key: str) -> Result:
        original = self._reversible.get(posting_key)
        if original is None:
            return "not-reversible"
        result = self._book(key, [Entry(entry.account, -entry.cents) for entry in original])
        if result == "ok":
            del self._reversible[posting_key]
        return result

    def _book(self, key: str, entries: Sequence[Entry]) -> Result:
        changes: Counter[str] = Counter()
        for entry in entries:
            changes[entry.account] += entry.cents
        if sum(changes.values()) != 0:
            return "unbalanced"
        if not all(self._can_afford(name, cents) for name, cents in changes.items()):
            return "insufficient-funds"
        for name, cents in changes.items():
            self._accounts[name].posted += cents
            self._accounts[name].lines.append(Movement(key, cents))
        return "ok"

    def _can_afford(self, name: str, change: int) -> bool:
        return name in self._may_overdraw or self.balance(name).available + change >= 0


def _require_int(name: str, value: int, low: int, high: int) -> None:
    if not isinstance(value, int) or not low <= value <= high:
        raise ValueError(f"{name} must be an integer from {low} to {high}, got {value!r}")
