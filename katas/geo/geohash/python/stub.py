from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True)
class Bounds:
    """In degrees. Latitudes are -90 to 90, longitudes -180 to 180."""

    south: float
    west: float
    north: float
    east: float


@dataclass(frozen=True)
class Point:
    lat: float
    lon: float


@dataclass(frozen=True)
class Neighbors:
    n: str | None
    ne: str | None
    e: str
    se: str | None
    s: str | None
    sw: str | None
    w: str
    nw: str | None


def encode(lat: float, lon: float, precision: int) -> str:
    """`precision` is the number of characters: an integer, 1–12."""
    raise NotImplementedError("encode")


def bounds(geohash: str) -> Bounds:
    raise NotImplementedError("bounds")


def decode(geohash: str) -> Point:
    raise NotImplementedError("decode")


def neighbors(geohash: str) -> Neighbors:
    raise NotImplementedError("neighbors")


def cover(area: Bounds, precision: int, max_cells: int) -> list[str]:
    """`max_cells` is an integer >= 1."""
    raise NotImplementedError("cover")
