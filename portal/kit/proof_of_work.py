"""Verify the proof of work that `pow.js` computes for a report's key.

There is no server challenge, so a phone can compute it offline. It cannot be reused, since a key
creates only one case. Several short rounds take a more predictable time than one long one.
"""

import re
from hashlib import sha256

ROUNDS = 8
ROUND_BITS = 3
KEY = re.compile(r"[A-Za-z0-9_-]{16,64}")
_PROOF = re.compile(r"\.".join([r"[0-9]{1,9}"] * ROUNDS))


def is_valid_proof(key: str, proof: str, bits: int) -> bool:
    """Return whether the proof is valid. Finding one takes about `2 ** bits` hashes."""
    if not (KEY.fullmatch(key) and _PROOF.fullmatch(proof)):
        return False
    return all(
        is_valid_nonce(key, round_number, int(nonce), bits)
        for round_number, nonce in enumerate(proof.split("."))
    )


def is_valid_nonce(key: str, round_number: int, nonce: int, bits: int) -> bool:
    """Return whether one round's hash begins with `bits - ROUND_BITS` zero bits."""
    digest = sha256(key.encode().ljust(64) + round_number.to_bytes(4) + nonce.to_bytes(4)).digest()
    return int.from_bytes(digest[:4]) >> (32 - bits + ROUND_BITS) == 0
