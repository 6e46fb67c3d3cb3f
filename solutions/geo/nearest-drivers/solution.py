"""As points in space, places have no poles and no longitude 180. They go into an octree, a quadtree
with three axes. A search keeps cubes and drivers in one heap, by the least distance they can have,
so a driver who comes out is nearer than everyone still in it.

Cost: O(depth) per update; a search opens only the cubes that are nearer than its last hit.
"""

from __future__ import annotations

import heapq
import itertools
import math
from collections import OrderedDict
from dataclasses import dataclass
from typing import NamedTuple, Protocol


class Clock(Protocol):
    def now(self) -> int:
        """Integer milliseconds, 0–10^15."""
        ...


@dataclass(frozen=True)
class Hit:
    driver_id: str
    meters: float


_EARTH_RADIUS_M = 6_371_008.8
_LEAF_SIZE = 16
# About 1 m. No split separates drivers at one position, so cubes this small just grow.
_SMALLEST_HALF_SIDE = 1e-7

_Vector = tuple[float, ...]
_Octant = tuple[bool, bool, bool]


def haversine(lat1: float, lon1: float, lat2: float, lon2: float) -> float:
    return _meters(math.dist(_vector(lat1, lon1), _vector(lat2, lon2)))


def _vector(lat: float, lon: float) -> _Vector:
    if not (-90 <= lat <= 90 and -180 <= lon <= 180):
        raise ValueError(f"not a place: latitude {lat}, longitude {lon}")
    lat, lon = math.radians(lat), math.radians(lon)
    return math.cos(lat) * math.cos(lon), math.cos(lat) * math.sin(lon), math.sin(lat)


def _meters(chord: float) -> float:
    """Half the straight line through the unit sphere is the formula's √h. It may round past 1."""
    return 2 * _EARTH_RADIUS_M * math.asin(min(chord / 2, 1))


class _Cube:
    """Holds either drivers, or the octants that are not empty."""

    def __init__(self, center: _Vector, half_side: float) -> None:
        self.center = center
        self.half_side = half_side
        self.drivers: dict[str, _Vector] = {}
        self.children: dict[_Octant, _Cube] = {}

    def add(self, driver_id: str, point: _Vector) -> None:
        leaf = self
        while leaf.children:
            leaf = leaf._child_for(point)
        leaf.drivers[driver_id] = point
        if len(leaf.drivers) > _LEAF_SIZE and leaf.half_side >= _SMALLEST_HALF_SIDE:
            leaf._split()

    def remove(self, driver_id: str, point: _Vector) -> None:
        if not self.children:
            del self.drivers[driver_id]
            return
        octant = self._octant(point)
        child = self.children[octant]
        child.remove(driver_id, point)
        if not child.drivers and not child.children:
            del self.children[octant]

    def least_meters(self, origin: _Vector) -> float:
        gaps = [max(abs(a - b) - self.half_side, 0) for a, b in zip(origin, self.center)]
        return _meters(math.hypot(*gaps))

    def _split(self) -> None:
        for driver_id, point in self.drivers.items():
            self._child_for(point).add(driver_id, point)
        self.drivers.clear()

    def _octant(self, point: _Vector) -> _Octant:
        x, y, z = self.center
        return point[0] >= x, point[1] >= y, point[2] >= z

    def _child_for(self, point: _Vector) -> _Cube:
        octant = self._octant(point)
        if octant not in self.children:
            half = self.half_side / 2
            center = tuple(at + (half if up else -half) for at, up in zip(self.center, octant))
            self.children[octant] = _Cube(center, half)
        return self.children[octant]


class _Report(NamedTuple):
    point: _Vector
    stale_at_ms: int


class DriverIndex:
    def __init__(self, *, clock: Clock, stale_ms: int) -> None:
        _require_int("stale_ms", stale_ms, 1)
        self._clock = clock
        self._stale_ms = stale_ms
        self._now_ms = 0
        # Drivers go stale in the order of their last updates.
        self._reports: OrderedDict[str, _Report] = OrderedDict()
        self._root = _Cube((0, 0, 0), 1)

    def update(self, driver_id: str, lat: float, lon: float) -> None:
        point = _vector(lat, lon)
        self.remove(driver_id)
        self._reports[driver_id] = _Report(point, self._now_ms + self._stale_ms)
        self._root.add(driver_id, point)

    def remove(self, driver_id: str) -> bool:
        self._drop_stale()
        if driver_id not in self._reports:
            return False
        self._root.remove(driver_id, self._reports.pop(driver_id).point)
        return True

    def nearest(self, lat: float, lon: float, k: int, max_meters: float) -> list[Hit]:
        origin = _vector(lat, lon)
        _require_int("k", k, 0)
        if not max_meters >= 0:
            raise ValueError(f"max_meters must be >= 0, got {max_meters!r}")
        self._drop_stale()

        # At equal distances, cubes come first, by a negative serial number, and then drivers by ID.
        serials = itertools.count(-1, -1)
        heap: list[tuple[float, int, _Cube | str]] = [(0, next(serials), self._root)]
        hits: list[Hit] = []
        while heap and heap[0][0] <= max_meters and len(hits) < k:
            meters, _, item = heapq.heappop(heap)
            if isinstance(item, str):
                hits.append(Hit(item, meters))
                continue
            for child in item.children.values():
                heapq.heappush(heap, (child.least_meters(origin), next(serials), child))
            for driver_id, point in item.drivers.items():
                heapq.heappush(heap, (_meters(math.dist(origin, point)), 0, driver_id))
        return hits

    @property
    def size(self) -> int:
        self._drop_stale()
        return len(self._reports)

    def _drop_stale(self) -> None:
        self._now_ms = max(self._now_ms, self._clock.now())
        while self._reports and next(iter(self._reports.values())).stale_at_ms <= self._now_ms:
            driver_id, report = self._reports.popitem(last=False)
            self._root.remove(driver_id, report.point)


def _require_int(name: str, value: int, low: int) -> None:
    if not isinstance(value, int) or value < low:
        raise ValueError(f"{name} must be an integer >= {low}, got {value!r}")
