"""The group ristretto255 (RFC 9496) from the system's libsodium; a point is its 32 bytes."""

import ctypes
import hashlib
from collections.abc import Iterable
from contextlib import suppress
from functools import cache, reduce

from hub.errors import UserError
from hub.meeting.verifiable.hashes import framed

ORDER = 2**252 + 27742317777372353535851937790883648493
SIZE = 32
ZERO = bytes(SIZE)
LIBRARIES = ("libsodium.so.23", "libsodium.so.26")  # Debian's 1.0.18, and newer releases


class Unproven(ValueError):
    """Something is malformed, or its proof does not hold."""


@cache
def sodium() -> ctypes.CDLL:
    """Load libsodium at first use: a council without verifiable votes needs none."""
    for name in LIBRARIES:
        with suppress(OSError):
            # PyDLL keeps the GIL: a call takes 50 µs, and getting the GIL back up to 5 ms.
            library = ctypes.PyDLL(name)
            if library.sodium_init() >= 0:
                return library
    raise UserError("box_needs_libsodium")


def _call(name: str, *arguments: bytes) -> bytes:
    result = ctypes.create_string_buffer(SIZE)
    if set(map(len, arguments)) != {SIZE} or getattr(sodium(), name)(result, *arguments):
        raise Unproven("not a point")
    return result.raw


def add(first: bytes, other: bytes) -> bytes:
    return other if first == ZERO else _call("crypto_core_ristretto255_add", first, other)


def subtract(first: bytes, other: bytes) -> bytes:
    return first if other == ZERO else _call("crypto_core_ristretto255_sub", first, other)


def total(points: Iterable[bytes]) -> bytes:
    return reduce(add, points, ZERO)


def times(factor: int, of: bytes) -> bytes:
    if factor % ORDER == 0 or of == ZERO:  # libsodium takes a result of zero for a failure
        return ZERO
    return of if factor == 1 else _call("crypto_scalarmult_ristretto255", packed(factor), of)


def base(factor: int) -> bytes:
    return _call("crypto_scalarmult_ristretto255_base", packed(factor)) if factor % ORDER else ZERO


def point(encoded: bytes) -> bytes:
    """Return a point that came from outside; the identity and second encodings are refused."""
    # libsodium 1.0.18 ignores the highest bit, which RFC 9496 and the browsers do not.
    plain = len(encoded) == SIZE and encoded != ZERO and encoded[-1] < 0x80
    if not plain or not sodium().crypto_core_ristretto255_is_valid_point(encoded):
        raise Unproven("not a point")
    return encoded


def points(texts: Iterable[str]) -> list[bytes]:
    return [point(bytes.fromhex(text)) for text in texts]


def scalar(encoded: bytes) -> int:
    number = int.from_bytes(encoded, "little")
    if number >= ORDER:
        raise Unproven("not a scalar")
    return number


def packed(*numbers: int) -> bytes:
    return b"".join((number % ORDER).to_bytes(SIZE, "little") for number in numbers)


def pieces(encoded: bytes) -> list[bytes]:
    return [encoded[start : start + SIZE] for start in range(0, len(encoded), SIZE)]


def hashed(tag: str, *parts: bytes) -> int:
    """Return a scalar of 512 hashed bits, so that it has no bias."""
    return int.from_bytes(hashlib.sha512(framed(tag, parts)).digest(), "little") % ORDER
