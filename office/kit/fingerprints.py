"""Hidden form values that detect repeated submissions and stale data, and digests of keys."""

import secrets
from hashlib import sha256

import msgspec

FINGERPRINT_LENGTH = 16


def new_form_id() -> str:
    return secrets.token_hex(16)


def fingerprint_of(value: object) -> str:
    """Return a short hash of a value, to detect whether it has changed since it was shown."""
    return sha256(msgspec.json.encode(value)).hexdigest()[:FINGERPRINT_LENGTH]


def digest_of(secret: str) -> str:
    """Return the SHA-256 of a key or code, which is stored in its place."""
    return sha256(secret.encode(errors="replace")).hexdigest()
