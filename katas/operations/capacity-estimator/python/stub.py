from __future__ import annotations

from dataclasses import dataclass
from typing import Literal


@dataclass(frozen=True)
class Workload:
    """Every number is finite and at least 0, and need not be whole."""

    daily_users: float
    actions_per_user_per_day: float
    # The share of actions that are writes, 0 to 1. The others are reads.
    write_fraction: float
    bytes_per_write: float
    bytes_per_read: float
    retention_days: float
    # The share of writes that also upload a photo or video, 0 to 1. Default 0.
    media_fraction: float = 0
    # Default 0.
    bytes_per_media: float = 0
    # How many times busier than average the busiest moment is. At least 1, default 1.
    peak_factor: float = 1
    # How many copies of the data are stored. At least 1, default 1.
    replication: float = 1


@dataclass(frozen=True)
class Estimate:
    writes_per_second: float
    reads_per_second: float
    peak_requests_per_second: float
    ingress_bytes_per_second: float
    egress_bytes_per_second: float
    new_bytes_per_day: float
    stored_bytes: float


@dataclass(frozen=True)
class Load:
    """Every number is finite."""

    # At least 0.
    requests_per_second: float
    # How long one request takes. At least 0.
    service_time_ms: float
    # How many requests one server can work on at once. An integer from 1.
    slots_per_server: int
    # The share of slots that may be busy on average. Above 0, at most 1.
    max_utilization: float


def estimate(workload: Workload) -> Estimate:
    raise NotImplementedError("estimate")


def servers_needed(load: Load) -> int:
    raise NotImplementedError("servers_needed")


def format_bytes(size: float, base: Literal[1000, 1024] = 1000) -> str:
    """Polish. `size` is finite and at least 0. `base` defaults to 1000."""
    raise NotImplementedError("format_bytes")
