"""Six-digit codes from a staff member's phone, each accepted once."""

import hmac

import pyotp
from msgspec import Struct

from hub.meeting.base import SECOND

ISSUER = "Nghị Trường"
LONGEST_NAME = 60  # of a council, so that the QR code stays coarse
STEP_SECONDS = 30
DIGITS = 6
DRIFT = 1  # steps a phone's clock may be early or late


class Enrolment(Struct, frozen=True):
    """A secret the phone has proven to hold, and the step of the code that proved it."""

    secret: str
    step: int


def new_secret() -> str:
    """Return a new secret (base32, 160 bits)."""
    return pyotp.random_base32(32)


def provisioning_uri(secret: str, login: str, council: str, mark: str) -> str:
    """Return the URI for the enrolment QR code.

    Some apps replace an entry that has the same label. So it has the installation's `mark` too,
    for councils of one name and for one that has no name yet.
    """
    name = " ".join(council.replace(":", " ").split())[-LONGEST_NAME:].strip()
    return pyotp.TOTP(secret).provisioning_uri(name=f"{login} ({mark})", issuer_name=name or ISSUER)


def matching_step(secret: str, code: str, now: int, last: int = 0) -> int:
    """Return the time step that a code matches, or 0 if it matches none after `last`.

    A `last` in the future came from a clock that was ahead, and is ignored.
    """
    given = "".join(code.split())
    current = now // SECOND // STEP_SECONDS
    last = last if last <= current + DRIFT else 0
    hotp = pyotp.HOTP(secret, digits=DIGITS)
    matched = 0
    for step in range(max(current - DRIFT, last + 1), current + DRIFT + 1):
        if hmac.compare_digest(hotp.at(step).encode(), given.encode()):
            matched = step
    return matched
