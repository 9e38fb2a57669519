"""What a form carries so that it counts once, and only for what it was filled in for."""

import secrets
from hashlib import sha256

import msgspec

MARK = 16


def new_ask() -> str:
    """Return a fresh id for the form of a page."""
    return secrets.token_hex(16)


def mark_of(thing: object) -> str:
    """Return a short mark of a thing as it was shown, to find out whether it still is so."""
    return sha256(msgspec.json.encode(thing)).hexdigest()[:MARK]
