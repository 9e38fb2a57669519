"""The tagged hashes of the verifiable ballot, and the codes that people compare."""

import hashlib
from collections.abc import Iterable

FORMAT = "ngt1"
ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"  # Crockford's: no letter that looks like a digit
# With 60 bits a dishonest tablet would find two ballots with one tracker in 2^30 tries.
CODE_LETTERS = 20


def u32(number: int) -> bytes:
    return number.to_bytes(4, "big")


def framed(tag: str, parts: Iterable[bytes]) -> bytes:
    """Return the input of a hash; each part carries its length, so no two lists look alike."""
    name = f"{FORMAT}/{tag}".encode()
    return bytes([len(name)]) + name + b"".join(u32(len(part)) + part for part in parts)


def digest(tag: str, *parts: bytes) -> bytes:
    return hashlib.sha256(framed(tag, parts)).digest()


def code_of(hashed: bytes) -> str:
    """Return the first 100 bits of a digest as letters and digits."""
    bits = int.from_bytes(hashed, "big")
    return "".join(ALPHABET[bits >> (251 - 5 * place) & 31] for place in range(CODE_LETTERS))


def grouped(code: str) -> str:
    """Return a code as it is printed and read aloud."""
    return " ".join(code[start : start + 4] for start in range(0, len(code), 4))


def election_of(manifest: str) -> bytes:
    return digest("vote", manifest.encode())


def box_digest(election: bytes, trackers: Iterable[str]) -> bytes:
    return digest("box", election, *(tracker.encode() for tracker in sorted(trackers)))
