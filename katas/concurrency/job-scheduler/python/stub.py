from __future__ import annotations

from dataclasses import dataclass
from typing import Protocol


class Clock(Protocol):
    def now(self) -> int:
        """Integer milliseconds, 0–10^14. It never steps back."""
        ...


@dataclass(frozen=True)
class Lease:
    token: str
    job_id: str
    # The slot that this run stands for.
    scheduled_for_ms: int
    # Counts from 1 in each run.
    attempt: int


class JobScheduler:
    def __init__(
        self, *, clock: Clock, lease_ms: int, retry_ms: int, max_attempts: int
    ) -> None:
        """
        Args:
            lease_ms: An integer, 1–10^10.
            retry_ms: The wait before the first retry: an integer, 0–10^10.
            max_attempts: For each run: an integer, 1–10.
        """
        raise NotImplementedError("JobScheduler.__init__")

    def add(self, id: str, run_at_ms: int, every_ms: int | None = None) -> bool:
        """`run_at_ms` is an integer, 0–10^14, and `every_ms` an integer, 1–10^10."""
        raise NotImplementedError("JobScheduler.add")

    def cancel(self, id: str) -> bool:
        raise NotImplementedError("JobScheduler.cancel")

    def poll(self) -> Lease | None:
        raise NotImplementedError("JobScheduler.poll")

    def heartbeat(self, token: str) -> bool:
        raise NotImplementedError("JobScheduler.heartbeat")

    def complete(self, token: str) -> bool:
        raise NotImplementedError("JobScheduler.complete")

    def fail(self, token: str) -> bool:
        raise NotImplementedError("JobScheduler.fail")
