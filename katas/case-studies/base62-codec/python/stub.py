from __future__ import annotations

# The digits 0 to 61, in ASCII order.
ALPHABET = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"


def encode(value: int) -> str:
    """`value` >= 0."""
    raise NotImplementedError("encode")


def decode(text: str) -> int:
    raise NotImplementedError("decode")


def keyspace(width: int) -> int:
    """`width` is an integer, 1–64."""
    raise NotImplementedError("keyspace")


def encode_fixed(value: int, width: int) -> str:
    """`width` is an integer, 1–64, and 0 <= `value` < 62^width."""
    raise NotImplementedError("encode_fixed")


def scramble(value: int, width: int, secret: int) -> int:
    """`width` is an integer, 1–11; 0 <= `value` < 62^width; 0 <= `secret` < 2^64."""
    raise NotImplementedError("scramble")


def unscramble(value: int, width: int, secret: int) -> int:
    """The same ranges as for `scramble`."""
    raise NotImplementedError("unscramble")
