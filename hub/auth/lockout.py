"""Lock a staff sign-in after wrong passwords or long disuse. Neither ever affects a PIN."""

from collections.abc import Callable
from enum import StrEnum

from sqlalchemy import RowMapping, update

from db.accounts import account
from db.engine import write
from hub.auth import accounts
from hub.auth.audit import ActingUser, AuditAction, record_audit
from hub.auth.policy import policy_of
from hub.auth.service import DAY, MINUTE, AuthService
from hub.settings import Settings

# Takes a person, and says whether a sitting needs them today.
IsExempt = Callable[[str], bool]


class Lock(StrEnum):
    """Why an account's staff sign-in is refused."""

    WRONG_TRIES = "wrong_tries"
    DORMANT = "dormant"


def nobody(_person: str) -> bool:
    """Exempt nobody."""
    return False


def lock_of(settings: Settings, row: RowMapping, now: int) -> Lock | None:
    """Return the account's lock, if it has one."""
    policy = policy_of(settings)
    if policy.lockout_tries and _is_locked_out(settings, row["locked_at"], now):
        return Lock.WRONG_TRIES
    used_at = row["staff_seen_at"]
    if policy.dormant_days and used_at and now - used_at >= policy.dormant_days * DAY:
        return Lock.DORMANT
    return None


def find_lock(auth: AuthService, person: str, now: int) -> Lock | None:
    """Return a person's lock, if they have one."""
    with auth.engine.connect() as connection:
        return lock_of(auth.settings, accounts.get_row(connection, person), now)


def count_failure(auth: AuthService, row: RowMapping, address: str, now: int) -> None:
    """Count a wrong password or code, and lock at the limit. Further ones do not extend a lock."""
    tries, person = policy_of(auth.settings).lockout_tries, row["person"]
    if not tries or _is_locked_out(auth.settings, row["locked_at"], now):
        return
    own = update(account).where(account.c.person == person)
    with write(auth.engine) as connection:
        connection.execute(own.values(wrong=account.c.wrong + 1))
        locking = own.where(account.c.wrong >= tries).values(wrong=0, locked_at=now)
        if connection.execute(locking).rowcount:
            user = ActingUser("", address)
            record_audit(connection, AuditAction.ACCOUNT_LOCKED, user, person, now, wrong=tries)


def unlock(auth: AuthService, person: str, acting_user: ActingUser, now: int) -> None:
    """Lift either kind of lock."""
    with write(auth.engine) as connection:
        accounts.update_row(connection, person, wrong=0, locked_at=0, staff_seen_at=now)
        record_audit(connection, AuditAction.ACCOUNT_UNLOCKED, acting_user, person, now)


def _is_locked_out(settings: Settings, locked_at: int, now: int) -> bool:
    # A lock dated far ahead came from a wrong clock.
    return locked_at > 0 and abs(now - locked_at) < policy_of(settings).lockout_minutes * MINUTE
