"""Jobs that wait are in a heap, by due time. Jobs that run are in an OrderedDict: all leases last
equally long, so the one that was renewed longest ago expires first. Every call first fails the
expired leases, each as of its own deadline, so it never matters when we notice.

Cost: amortized O(log n) per call. A canceled job stays in the heap until it is due.
"""

from __future__ import annotations

import heapq
import itertools
from collections import OrderedDict
from collections.abc import Callable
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


@dataclass
class _Job:
    id: str
    order: int
    slot_ms: int
    every_ms: int | None
    failures: int = 0
    token: str = ""
    deadline_ms: int = 0

    def latest_slot(self, at_ms: int) -> int:
        if self.every_ms is None:
            return self.slot_ms
        return at_ms - (at_ms - self.slot_ms) % self.every_ms


class JobScheduler:
    def __init__(self, *, clock: Clock, lease_ms: int, retry_ms: int, max_attempts: int) -> None:
        _require_int("lease_ms", lease_ms, 1, 10**10)
        _require_int("retry_ms", retry_ms, 0, 10**10)
        _require_int("max_attempts", max_attempts, 1, 10)
        self._clock = clock
        self._lease_ms = lease_ms
        self._retry_ms = retry_ms
        self._max_attempts = max_attempts
        self._serials = itertools.count()
        self._jobs: dict[str, _Job] = {}
        self._waiting: list[tuple[int, int, _Job]] = []
        self._leases: OrderedDict[str, _Job] = OrderedDict()

    def add(self, id: str, run_at_ms: int, every_ms: int | None = None) -> bool:
        _require_int("run_at_ms", run_at_ms, 0, 10**14)
        if every_ms is not None:
            _require_int("every_ms", every_ms, 1, 10**10)
        self._catch_up()
        if id in self._jobs:
            return False
        job = self._jobs[id] = _Job(id, next(self._serials), run_at_ms, every_ms)
        self._schedule(job, run_at_ms)
        return True

    def cancel(self, id: str) -> bool:
        self._catch_up()
        job = self._jobs.pop(id, None)
        if job is None:
            return False
        self._leases.pop(job.token, None)
        return True

    def poll(self) -> Lease | None:
        now_ms = self._catch_up()
        while self._waiting and self._waiting[0][0] <= now_ms:
            _, _, job = heapq.heappop(self._waiting)
            # It was canceled, and its ID may belong to a new job by now.
            if self._jobs.get(job.id) is not job:
                continue
            if job.failures == 0:
                job.slot_ms = job.latest_slot(now_ms)
            job.token = f"lease-{next(self._serials)}"
            self._lease(job, now_ms)
            return Lease(job.token, job.id, job.slot_ms, attempt=job.failures + 1)
        return None

    def heartbeat(self, token: str) -> bool:
        return self._end_lease(token, then=self._lease)

    def complete(self, token: str) -> bool:
        return self._end_lease(token, then=self._end_run)

    def fail(self, token: str) -> bool:
        return self._end_lease(token, then=self._fail_attempt)

    def _end_lease(self, token: str, then: Callable[[_Job, int], None]) -> bool:
        now_ms = self._catch_up()
        if token not in self._leases:
            return False
        then(self._leases.pop(token), now_ms)
        return True

    def _catch_up(self) -> int:
        """Fails the attempts whose leases have expired, and returns the time."""
        now_ms = self._clock.now()
        while self._leases and next(iter(self._leases.values())).deadline_ms <= now_ms:
            _, job = self._leases.popitem(last=False)
            self._fail_attempt(job, job.deadline_ms)
        return now_ms

    def _lease(self, job: _Job, at_ms: int) -> None:
        job.deadline_ms = at_ms + self._lease_ms
        self._leases[job.token] = job

    def _fail_attempt(self, job: _Job, at_ms: int) -> None:
        job.failures += 1
        if job.failures == self._max_attempts:
            self._end_run(job, at_ms)
        else:
            self._schedule(job, at_ms + self._retry_ms * 2 ** (job.failures - 1))

    def _end_run(self, job: _Job, at_ms: int) -> None:
        if job.every_ms is None:
            del self._jobs[job.id]
        else:
            job.failures = 0
            self._schedule(job, job.latest_slot(at_ms) + job.every_ms)

    def _schedule(self, job: _Job, due_ms: int) -> None:
        heapq.heappush(self._waiting, (due_ms, job.order, job))


def _require_int(name: str, value: int, low: int, high: int) -> None:
    if not isinstance(value, int) or not low <= value <= high:
        raise ValueError(f"{name} must be an integer from {low} to {high}, got {value!r}")
