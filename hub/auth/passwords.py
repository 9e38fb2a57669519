"""The strength, reuse and age of staff passwords."""

import unicodedata

from sqlalchemy import RowMapping

from hub.auth import hashers
from hub.auth.common_passwords import is_guessable
from hub.auth.policy import password_length, policy_of
from hub.auth.service import DAY
from hub.auth.unicode_forms import canonical
from hub.errors import UserError
from hub.meeting.people import Role
from hub.settings import Settings

_KINDS = {"Ll": "lower", "Lu": "upper", "Nd": "digit"}  # by Unicode category


def weakness(settings: Settings, row: RowMapping, password: str) -> UserError | None:
    """Return why a password is too weak for an account, if it is."""
    password = canonical(password)  # an accent is no character of its own
    length, kinds = password_length(settings), policy_of(settings).password_kinds
    if len(password) < length:
        return UserError("doors.password_short", length=length)
    if len({_KINDS.get(unicodedata.category(letter), "other") for letter in password}) < kinds:
        return UserError("doors.password_kinds", kinds=kinds)
    if is_guessable(password, (row["login"], row["name"])):
        return UserError("doors.password_common")
    return None


def check_strength(settings: Settings, row: RowMapping, password: str) -> None:
    """Raise UserError if a new password is too weak."""
    if error := weakness(settings, row, password):
        raise error


def check_unused(settings: Settings, row: RowMapping, password: str) -> None:
    """Raise UserError if the account had this password lately. Too slow for a transaction."""
    count = policy_of(settings).password_history
    if any(hashers.verify_password(stored, password) for stored in _hashes(row)[:count]):
        raise UserError("doors.password_used", count=count)


def columns_for(settings: Settings, row: RowMapping, stored: str, now: int) -> dict[str, object]:
    """Return the account's columns for a new hash. It keeps no more old ones than it must."""
    kept = [stored, *_hashes(row)][1 : policy_of(settings).password_history]
    return {"password": stored, "password_set_at": now, "former_passwords": " ".join(kept)}


def is_expired(settings: Settings, row: RowMapping, now: int) -> bool:
    """Return whether the account has a password that must be changed."""
    policy = policy_of(settings)
    is_administrator = Role.ADMINISTRATOR in row["standing"].split()
    days = (is_administrator and policy.admin_password_days) or policy.password_days
    return bool(days and row["password"] and now - row["password_set_at"] >= days * DAY)


def _hashes(row: RowMapping) -> list[str]:
    """Return the hashes of the present and former passwords, the newest first."""
    return f"{row['password'] or ''} {row['former_passwords']}".split()
