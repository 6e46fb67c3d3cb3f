from __future__ import annotations

from dataclasses import dataclass
from typing import Protocol


class Clock(Protocol):
    def now(self) -> int:
        """Integer milliseconds, 0–10^15."""
        ...


@dataclass(frozen=True)
class Hit:
    driver_id: str
    meters: float


def haversine(lat1: float, lon1: float, lat2: float, lon2: float) -> float:
    """
    Latitudes are -90 to 90 degrees and longitudes -180 to 180, here and below. Returns
    meters.
    """
    raise NotImplementedError("haversine")


class DriverIndex:
    def __init__(self, *, clock: Clock, stale_ms: int) -> None:
        """
        Args:
            stale_ms: An integer >= 1.
        """
        raise NotImplementedError("DriverIndex.__init__")

    def update(self, driver_id: str, lat: float, lon: float) -> None:
        raise NotImplementedError("DriverIndex.update")

    def remove(self, driver_id: str) -> bool:
        raise NotImplementedError("DriverIndex.remove")

    def nearest(self, lat: float, lon: float, k: int, max_meters: float) -> list[Hit]:
        """`k` is an integer >= 0. `max_meters` is >= 0, and may be `math.inf`."""
        raise NotImplementedError("DriverIndex.nearest")

    @property
    def size(self) -> int:
        raise NotImplementedError("DriverIndex.size")
