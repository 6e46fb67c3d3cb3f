"""The life cycle is a table that one method enforces. A transaction keeps its writes to itself
until it commits, so a rollback only has to drop them. The keys of those writes are its locks.

Cost: O(own writes) for `commit` and `rollback`, a sort for `committed`, and O(1) otherwise.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from typing import Literal

TxState = Literal["active", "partially-committed", "committed", "failed", "aborted", "terminated"]


class IllegalTransitionError(Exception):
    state: TxState
    # The name of the method.
    action: str

    def __init__(self, state: TxState, action: str) -> None:
        super().__init__(f"cannot {action} a transaction that is {state}")
        self.state = state
        self.action = action


class ConflictError(Exception):
    holder: int

    def __init__(self, holder: int) -> None:
        super().__init__(f"transaction {holder} holds the lock")
        self.holder = holder


_TRANSITIONS: dict[str, dict[TxState, TxState]] = {
    "read": {"active": "active"},
    "write": {"active": "active"},
    "finish": {"active": "partially-committed"},
    "commit": {"partially-committed": "committed"},
    "fail": {"active": "failed", "partially-committed": "failed"},
    "rollback": {"failed": "aborted"},
    "kill": {"committed": "terminated", "aborted": "terminated"},
    "restart": {"aborted": "terminated"},
}


@dataclass
class _Transaction:
    history: list[TxState]
    writes: dict[str, str | None]  # None is a delete.


class TransactionManager:
    def __init__(self, initial: Sequence[tuple[str, str]] = ()) -> None:
        self._data = dict(initial)
        self._transactions: dict[int, _Transaction] = {}
        self._holders: dict[str, int] = {}

    def begin(self) -> int:
        tx = len(self._transactions) + 1
        self._transactions[tx] = _Transaction(history=["active"], writes={})
        return tx

    def state(self, tx: int) -> TxState:
        return self._find(tx).history[-1]

    def history(self, tx: int) -> list[TxState]:
        return list(self._find(tx).history)

    def read(self, tx: int, key: str) -> str | None:
        transaction = self._step(tx, "read")
        if not isinstance(key, str):
            raise TypeError("key must be a string")
        return transaction.writes.get(key, self._data.get(key))

    def write(self, tx: int, key: str, value: str | None) -> None:
        transaction = self._step(tx, "write")
        if not isinstance(key, str) or not isinstance(value, str | None):
            raise TypeError("key must be a string, and value a string or None")
        holder = self._holders.setdefault(key, tx)
        if holder != tx:
            raise ConflictError(holder)
        transaction.writes[key] = value

    def finish(self, tx: int) -> None:
        self._step(tx, "finish")

    def commit(self, tx: int) -> None:
        transaction = self._step(tx, "commit")
        for key, value in transaction.writes.items():
            if value is None:
                self._data.pop(key, None)
            else:
                self._data[key] = value
        self._release(transaction)

    def fail(self, tx: int) -> None:
        self._step(tx, "fail")

    def rollback(self, tx: int) -> None:
        self._release(self._step(tx, "rollback"))

    def kill(self, tx: int) -> None:
        self._step(tx, "kill")

    def restart(self, tx: int) -> int:
        self._step(tx, "restart")
        return self.begin()

    def committed(self) -> list[tuple[str, str]]:
        return sorted(self._data.items())

    def _step(self, tx: int, action: str) -> _Transaction:
        transaction = self._find(tx)
        old = transaction.history[-1]
        new = _TRANSITIONS[action].get(old)
        if new is None:
            raise IllegalTransitionError(old, action)
        if new != old:
            transaction.history.append(new)
        return transaction

    def _find(self, tx: int) -> _Transaction:
        if tx not in self._transactions:
            raise ValueError(f"there is no transaction {tx!r}")
        return self._transactions[tx]

    def _release(self, transaction: _Transaction) -> None:
        for key in transaction.writes:
            del self._holders[key]
        transaction.writes.clear()
