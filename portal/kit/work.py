"""Checks the proof of work that `pow.js` makes for a report's key.

It needs no challenge from us, so a phone makes it without a network. It counts once, since a key
makes one case. Several short rounds take a steadier time than one long one.
"""

from __future__ import annotations

import re
from hashlib import sha256

ROUNDS, ROUND_BITS = 8, 3
KEY = re.compile(r"[A-Za-z0-9_-]{16,64}")
_PROOF = re.compile(r"\.".join([r"[0-9]{1,9}"] * ROUNDS))


def proves(key: str, proof: str, bits: int) -> bool:
    """Say whether about 2 to the power of `bits` hashes were tried."""
    if not (KEY.fullmatch(key) and _PROOF.fullmatch(proof)):
        return False
    return all(fits(key, turn, int(it), bits) for turn, it in enumerate(proof.split(".")))


def fits(key: str, turn: int, nonce: int, bits: int) -> bool:
    digest = sha256(key.encode().ljust(64) + turn.to_bytes(4) + nonce.to_bytes(4)).digest()
    return int.from_bytes(digest[:4]) >> (32 - bits + ROUND_BITS) == 0
