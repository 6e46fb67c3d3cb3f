"""The cells of one precision form a grid, and a geohash is a cell's column and row with their bits
interleaved. Neighbors and covers are then integer arithmetic on columns and rows.

Cost: O(precision) per geohash, and a sort for a cover.
"""

from __future__ import annotations

import itertools
import math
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


_ALPHABET = "0123456789bcdefghjkmnpqrstuvwxyz"
_BITS = {character: f"{digit:05b}" for digit, character in enumerate(_ALPHABET)}


class _Grid:
    """Columns count east from -180, and rows north from -90."""

    def __init__(self, precision: int) -> None:
        _require_int("precision", precision, 1, 12)
        # Longitude goes first, so it gets the extra bit of an odd precision.
        self._row_bits = 5 * precision // 2
        self._column_bits = 5 * precision - self._row_bits
        self.rows = 1 << self._row_bits
        self.columns = 1 << self._column_bits
        self.height = 180 / self.rows
        self.width = 360 / self.columns

    def geohash(self, column: int, row: int) -> str:
        """Columns wrap around."""
        across = f"{column % self.columns:0{self._column_bits}b}"
        up = f"{row:0{self._row_bits}b}"
        bits = "".join(x + y for x, y in itertools.zip_longest(across, up, fillvalue=""))
        return "".join(_ALPHABET[int(bits[i : i + 5], 2)] for i in range(0, len(bits), 5))


def encode(lat: float, lon: float, precision: int) -> str:
    _require_place(lat, lon)
    grid = _Grid(precision)
    column = min(int((lon + 180) / grid.width), grid.columns - 1)
    row = min(int((lat + 90) / grid.height), grid.rows - 1)
    return grid.geohash(column, row)


def bounds(geohash: str) -> Bounds:
    grid, column, row = _parse(geohash)
    south, west = row * grid.height - 90, column * grid.width - 180
    return Bounds(south, west, south + grid.height, west + grid.width)


def decode(geohash: str) -> Point:
    cell = bounds(geohash)
    return Point(lat=(cell.south + cell.north) / 2, lon=(cell.west + cell.east) / 2)


def neighbors(geohash: str) -> Neighbors:
    grid, column, row = _parse(geohash)

    def at(east: int, north: int) -> str | None:
        return grid.geohash(column + east, row + north) if 0 <= row + north < grid.rows else None

    return Neighbors(
        n=at(0, 1),
        ne=at(1, 1),
        e=grid.geohash(column + 1, row),
        se=at(1, -1),
        s=at(0, -1),
        sw=at(-1, -1),
        w=grid.geohash(column - 1, row),
        nw=at(-1, 1),
    )


def cover(area: Bounds, precision: int, max_cells: int) -> list[str]:
    _require_place(area.south, area.west)
    _require_place(area.north, area.east)
    _require_int("max_cells", max_cells, 1)
    # Past 180, keep counting east.
    east = area.east + 360 if area.west > area.east else area.east
    if area.south >= area.north or area.west == east:
        raise ValueError("the area is empty")

    grid = _Grid(precision)
    rows = _span(area.south + 90, area.north + 90, grid.height)
    # An area around almost the whole world may start and end in the same column.
    columns = _span(area.west + 180, east + 180, grid.width)[: grid.columns]
    if len(rows) * len(columns) > max_cells:
        raise ValueError(f"the area needs over {max_cells} cells")
    return sorted(grid.geohash(column, row) for row in rows for column in columns)


def _span(start: float, end: float, cell_size: float) -> range:
    return range(math.floor(start / cell_size), math.ceil(end / cell_size))


def _parse(geohash: str) -> tuple[_Grid, int, int]:
    """The grid, the column and the row."""
    geohash = geohash.lower()
    if not 1 <= len(geohash) <= 12 or not all(character in _BITS for character in geohash):
        raise ValueError(f"not a geohash: {geohash!r}")
    bits = "".join(_BITS[character] for character in geohash)
    return _Grid(len(geohash)), int(bits[0::2], 2), int(bits[1::2], 2)


def _require_place(lat: float, lon: float) -> None:
    if not (-90 <= lat <= 90 and -180 <= lon <= 180):
        raise ValueError(f"not a place: latitude {lat}, longitude {lon}")


def _require_int(name: str, value: int, low: int, high: float = math.inf) -> None:
    if not isinstance(value, int) or not low <= value <= high:
        raise ValueError(f"{name} must be an integer from {low} to {high}, got {value!r}")
