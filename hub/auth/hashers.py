"""Passwords and PINs as argon2id hashes, a few at a time so that sign-ins never slow a vote.

85 delegates may sign in within the same minute: two threads hash, the others wait their turn.
A PIN is short, so it is peppered with the installation's key before it is hashed: with the
database alone its million possibilities can't be tried.
"""

from collections.abc import Iterator
from contextlib import contextmanager
from threading import BoundedSemaphore

from argon2 import PasswordHasher
from argon2.exceptions import InvalidHashError, VerificationError

from hub.auth.keys import Key
from hub.auth.unicode_forms import canonical, canonical_password, password_forms
from hub.errors import UserError

WAIT_SECONDS = 20
_slots = BoundedSemaphore(2)
_password_hasher = PasswordHasher(time_cost=3, memory_cost=64 * 1024, parallelism=1)
_pin_hasher = PasswordHasher(time_cost=2, memory_cost=19 * 1024, parallelism=1)
_decoys: dict[int, str] = {}


def hash_password(password: str) -> str:
    """Hash a password for storage."""
    with _hashing_slot():
        return _password_hasher.hash(canonical_password(password))


def verify_password(stored: str | None, password: str) -> bool:
    """Check a password. It takes equally long if there is no stored hash."""
    return matching_form(stored, password) is not None


def matching_form(stored: str | None, password: str) -> str | None:
    """Return the form in which a password was hashed, or None if it is a wrong one."""
    forms = password_forms(password)
    return next((form for form in forms if _verify(_password_hasher, stored, form)), None)


def hash_pin(key: Key, person: str, pin: str) -> str:
    """Hash a PIN for storage."""
    with _hashing_slot():
        return _pin_hasher.hash(_peppered(key, person, pin))


def verify_pin(key: Key, person: str, stored: str | None, pin: str) -> bool:
    """Check a person's PIN. It takes equally long if there is no stored hash."""
    return any(
        _verify(_pin_hasher, stored, _peppered(candidate, person, pin))
        for candidate in key.with_fallbacks
    )


def _peppered(key: Key, person: str, pin: str) -> bytes:
    return key.digest("pin", f"{person}\0{canonical(pin)}".encode())


def _verify(hasher: PasswordHasher, stored: str | None, given: str | bytes) -> bool:
    with _hashing_slot():
        try:
            hasher.verify(stored or _decoy(hasher), given)
        except VerificationError, InvalidHashError:
            return False
    return stored is not None


def _decoy(hasher: PasswordHasher) -> str:
    if hasher.memory_cost not in _decoys:
        _decoys[hasher.memory_cost] = hasher.hash("nobody")
    return _decoys[hasher.memory_cost]


@contextmanager
def _hashing_slot() -> Iterator[None]:
    if not _slots.acquire(timeout=WAIT_SECONDS):
        raise UserError("doors.busy")
    try:
        yield
    finally:
        _slots.release()
