"""Base 62 is repeated division. The scrambler is a Feistel network: split the number into a high
and a low part, add a hash of the low part to the high part, and swap them. The low part survives
the round, so the same hash can be subtracted again.

Cost: one operation on an int per digit; four hashes per scramble.
"""

from __future__ import annotations

import math

# The digits 0 to 61, in ASCII order.
ALPHABET = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"

_DIGITS = {character: digit for digit, character in enumerate(ALPHABET)}
_ROUNDS = range(4)


def encode(value: int) -> str:
    _require_int("value", value, 0)
    characters = []
    while value:
        value, digit = divmod(value, 62)
        characters.append(ALPHABET[digit])
    return "".join(reversed(characters)) or "0"


def decode(text: str) -> int:
    if not text or not all(character in _DIGITS for character in text):
        raise ValueError(f"{text!r} is not a number in base 62")
    value = 0
    for character in text:
        value = value * 62 + _DIGITS[character]
    return value


def keyspace(width: int) -> int:
    _require_int("width", width, 1, 64)
    return int(62**width)


def encode_fixed(value: int, width: int) -> str:
    _require_int("value", value, 0, keyspace(width) - 1)
    return encode(value).zfill(width)


def scramble(value: int, width: int, secret: int) -> int:
    low_size, high_size = _checked_sizes(value, width, secret)
    for turn in _ROUNDS:
        high, low = divmod(value, low_size)
        value = low * high_size + (high + _hash(low, turn, secret)) % high_size
    return value


def unscramble(value: int, width: int, secret: int) -> int:
    low_size, high_size = _checked_sizes(value, width, secret)
    for turn in reversed(_ROUNDS):
        low, mixed = divmod(value, high_size)
        high = (mixed - _hash(low, turn, secret)) % high_size
        value = high * low_size + low
    return value


def _checked_sizes(value: int, width: int, secret: int) -> tuple[int, int]:
    """How many values each part can take. The product is 62**width, so no round leaves it."""
    _require_int("width", width, 1, 11)
    _require_int("value", value, 0, keyspace(width) - 1)
    _require_int("secret", secret, 0, 2**64 - 1)
    return 62 ** (width // 2), 62 ** (width - width // 2)


def _hash(part: int, turn: int, secret: int) -> int:
    # The secret is mixed on its own first. Otherwise its bits could cancel those of `part`.
    return _mix(_mix(secret) ^ (part << 8) ^ turn)


def _mix(bits: int) -> int:
    """Spreads each bit over all 64: multiplying carries it up, and shifting brings it down."""
    bits = (bits ^ (bits >> 30)) * 0xBF58476D1CE4E5B9 % 2**64
    bits = (bits ^ (bits >> 27)) * 0x94D049BB133111EB % 2**64
    return bits ^ (bits >> 31)


def _require_int(name: str, value: int, low: int, high: float = math.inf) -> None:
    if not isinstance(value, int) or not low <= value <= high:
        raise ValueError(f"{name} must be an integer from {low} to {high}, got {value!r}")
