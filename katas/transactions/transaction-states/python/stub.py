from __future__ import annotations

from collections.abc import Sequence
from typing import Literal

TxState = Literal[
    "active", "partially-committed", "committed", "failed", "aborted", "terminated"
]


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


class TransactionManager:
    def __init__(self, initial: Sequence[tuple[str, str]] = ()) -> None:
        """`initial` is the committed data, with distinct keys."""
        raise NotImplementedError("TransactionManager.__init__")

    def begin(self) -> int:
        """Returns the transaction's number: 1, 2, 3, …"""
        raise NotImplementedError("TransactionManager.begin")

    def state(self, tx: int) -> TxState:
        raise NotImplementedError("TransactionManager.state")

    def history(self, tx: int) -> list[TxState]:
        raise NotImplementedError("TransactionManager.history")

    def read(self, tx: int, key: str) -> str | None:
        raise NotImplementedError("TransactionManager.read")

    def write(self, tx: int, key: str, value: str | None) -> None:
        """`None` deletes the key."""
        raise NotImplementedError("TransactionManager.write")

    def finish(self, tx: int) -> None:
        raise NotImplementedError("TransactionManager.finish")

    def commit(self, tx: int) -> None:
        raise NotImplementedError("TransactionManager.commit")

    def fail(self, tx: int) -> None:
        raise NotImplementedError("TransactionManager.fail")

    def rollback(self, tx: int) -> None:
        raise NotImplementedError("TransactionManager.rollback")

    def kill(self, tx: int) -> None:
        raise NotImplementedError("TransactionManager.kill")

    def restart(self, tx: int) -> int:
        """Returns the number of the new transaction."""
        raise NotImplementedError("TransactionManager.restart")

    def committed(self) -> list[tuple[str, str]]:
        """Ascending by key, as `<` compares strings."""
        raise NotImplementedError("TransactionManager.committed")
