"""Lock a staff sign-in after wrong passwords or long disuse. Neither ever affects a PIN."""

from collections.abc import Callable
from enum import StrEnum

from sqlalchemy import Connection, RowMapping, update

from db.accounts import account
from db.engine import write
from hub.auth import accounts
from hub.auth.audit import ActingUser, AuditAction, record_audit
from hub.auth.policy import policy_of
from hub.auth.service import DAY, MINUTE, AuthService
from hub.meeting.base import HUB_ACTOR
from hub.settings import Settings


class Lock(StrEnum):
    """Why an account's staff sign-in is refused."""

    WRONG_TRIES = "wrong_tries"
    DORMANT = "dormant"


# Takes a person and their lock, and says whether they may sign in all the same.
IsExempt = Callable[[str, Lock], bool]


def nobody(_person: str, _lock: Lock) -> bool:
    """Exempt nobody."""
    return False


def lock_of(settings: Settings, row: RowMapping, now: int) -> Lock | None:
    """Return the account's lock, if it has one."""
    policy = policy_of(settings)
    if policy.lockout_tries and _is_locked_out(settings, row["locked_at"], now):
        return Lock.WRONG_TRIES
    return Lock.DORMANT if is_dormant(settings, row["staff_seen_at"], now) else None


def is_dormant(settings: Settings, used_at: int, now: int) -> bool:
    """Return whether a last staff sign-in is too long ago. 0 means that there never was one."""
    days = policy_of(settings).dormant_days
    return bool(days and used_at and now - used_at >= days * DAY)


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


def record_exemption(connection: Connection, settings: Settings, row: RowMapping, now: int) -> None:
    """Log that an accepted sign-in has lifted the lock that the account's row had, if any."""
    if lock_of(settings, row, now):
        action, hub = AuditAction.ACCOUNT_UNLOCKED, ActingUser(HUB_ACTOR, "")
        record_audit(connection, action, hub, row["person"], now, reason="doors.lock_exempt")


def _is_locked_out(settings: Settings, locked_at: int, now: int) -> bool:
    # A lock dated far ahead came from a wrong clock.
    return locked_at > 0 and abs(now - locked_at) < policy_of(settings).lockout_minutes * MINUTE
