"""Everything follows from writes and reads per day. Numbers stay unrounded until they are
formatted, and each name carries its unit.
"""

from __future__ import annotations

import math
from dataclasses import asdict, dataclass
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


_SECONDS_PER_DAY = 86_400
_SLACK = 1e-9  # Larger than any rounding error, and smaller than any real need.
_UNITS = {
    1000: ["B", "KB", "MB", "GB", "TB", "PB", "EB"],
    1024: ["B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB"],
}


def estimate(workload: Workload) -> Estimate:
    _require_amounts(**asdict(workload))
    if workload.write_fraction > 1 or workload.media_fraction > 1:
        raise ValueError("write_fraction and media_fraction must be at most 1")
    if workload.peak_factor < 1 or workload.replication < 1:
        raise ValueError("peak_factor and replication must be at least 1")

    actions_per_day = workload.daily_users * workload.actions_per_user_per_day
    writes_per_day = actions_per_day * workload.write_fraction
    reads_per_day = actions_per_day * (1 - workload.write_fraction)
    media_bytes_per_write = workload.media_fraction * workload.bytes_per_media
    new_bytes_per_day = writes_per_day * (workload.bytes_per_write + media_bytes_per_write)
    return Estimate(
        writes_per_second=writes_per_day / _SECONDS_PER_DAY,
        reads_per_second=reads_per_day / _SECONDS_PER_DAY,
        peak_requests_per_second=actions_per_day / _SECONDS_PER_DAY * workload.peak_factor,
        ingress_bytes_per_second=new_bytes_per_day / _SECONDS_PER_DAY,
        egress_bytes_per_second=reads_per_day * workload.bytes_per_read / _SECONDS_PER_DAY,
        new_bytes_per_day=new_bytes_per_day,
        stored_bytes=new_bytes_per_day * workload.retention_days * workload.replication,
    )


def servers_needed(load: Load) -> int:
    _require_amounts(**asdict(load))
    if not isinstance(load.slots_per_server, int) or load.slots_per_server < 1:
        raise ValueError("slots_per_server must be an integer >= 1")
    if not 0 < load.max_utilization <= 1:
        raise ValueError("max_utilization must be above 0 and at most 1")

    busy_slots = load.requests_per_second * load.service_time_ms / 1_000
    servers = busy_slots / (load.slots_per_server * load.max_utilization)
    return math.ceil(servers * (1 - _SLACK))


def format_bytes(size: float, base: Literal[1000, 1024] = 1000) -> str:
    _require_amounts(size=size)
    *smaller, largest = _UNITS[base]
    for unit in smaller:
        if _rounded(size) < base:
            return f"{_rounded(size):g} {unit}"
        size /= base
    return f"{_rounded(size):g} {largest}"


def _rounded(value: float) -> float:
    return round(value) if value >= 1_000 else float(f"{value:.3g}")


def _require_amounts(**amounts: float) -> None:
    for name, value in amounts.items():
        if not 0 <= value < math.inf:
            raise ValueError(f"{name} must be finite and at least 0, got {value!r}")
