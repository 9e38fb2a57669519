"""CSRF tokens and encrypted hidden form fields."""

import hmac
from base64 import urlsafe_b64decode, urlsafe_b64encode

import msgspec

from hub.auth.keys import Key
from hub.auth.service import MINUTE
from hub.errors import UserError

FIELD_LIFETIME = 10 * MINUTE
_PROOF_LENGTH = 64


def token(key: Key, holder: str) -> str:
    """Return the CSRF token for a session id, or for an anonymous device's id."""
    return key.digest("form", holder.encode()).hex()


def owner_tag(key: Key, person: str) -> str:
    """Return the tag by which a page knows its person. It is the same for all their sign-ins."""
    return key.digest("page owner", person.encode())[:8].hex()


def split_token(given: str) -> tuple[str, str]:
    """Split a form's token into its owner's tag, which may be empty, and the CSRF token."""
    return given[:-_PROOF_LENGTH], given[-_PROOF_LENGTH:]


def verify_token(key: Key, holder: str, given: str) -> bool:
    """Check a CSRF token in constant time."""
    return hmac.compare_digest(token(key, holder).encode(), given.encode())


def encrypt_field(key: Key, purpose: str, value: str, now: int) -> str:
    """Encrypt a value for a hidden field, with a purpose and an expiry time."""
    packed = msgspec.json.encode([purpose, value, now + FIELD_LIFETIME])
    return urlsafe_b64encode(key.seal(packed)).decode()


def decrypt_field(key: Key, purpose: str, given: str, now: int) -> str:
    """Decrypt a hidden field. Raise UserError if it is invalid, expired or for another purpose."""
    try:
        packed = key.unseal(urlsafe_b64decode(given.encode()))
        stored_purpose, value, expires_at = msgspec.json.decode(packed, type=tuple[str, str, int])
    except ValueError as error:
        raise UserError("doors.form_expired") from error
    if stored_purpose != purpose or expires_at < now:
        raise UserError("doors.form_expired")
    return value
