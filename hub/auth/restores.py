"""End the staff's sign-ins in a restored record, which then waits for an administrator.

The audit log holds the wait, and what the restore has and has not repeated from newer data.
"""

from enum import StrEnum, auto
from itertools import count
from typing import Any
from weakref import WeakSet

from msgspec import Struct, json
from sqlalchemy import Connection, Engine, Row, delete, func, select, update

from db.accounts import account, link, sso_attempt
from db.audit import audit
from db.engine import write
from db.sessions import session
from hub.auth import accounts
from hub.auth.audit import ActingUser, AuditAction, record_audit
from hub.auth.links import Purpose
from hub.auth.service import Door
from hub.meeting.base import HUB_ACTOR
from hub.meeting.people import Role

REVIEW_PATH = "/office/admin/restored"
HUB = ActingUser(HUB_ACTOR, "")
_STAFF_LINKS = (Purpose.DESK, Purpose.ROOM, Purpose.SET_UP)
_ACTIONS = {True: AuditAction.REPEATED, False: AuditAction.NOT_REPEATED}
_LAST_STEP = (
    select(audit.c.act)
    .where(audit.c.act.in_((AuditAction.SIGN_INS_ENDED, AuditAction.ACCOUNTS_CONFIRMED)))
    .order_by(audit.c.number.desc())
    .limit(1)
)
# No hub runs during a restore, so a record that needs no confirming needs none while it is open.
_confirmed: WeakSet[Engine] = WeakSet()


class Later(StrEnum):
    """A kind of thing that was taken back after a backup was made."""

    CLOSURE = auto()
    DUTIES = auto()
    CARD = auto()
    PIN = auto()
    PASSWORD = auto()
    SSO = auto()
    DESK = auto()
    TABLET = auto()
    SIGN_OUT = auto()
    POST = auto()
    SUSPENSION = auto()
    PERMIT = auto()
    API_KEY = auto()
    LINK = auto()
    CALENDAR = auto()
    ERASURE = auto()
    ERASURE_BEGUN = auto()
    OBJECTION = auto()
    CORRECTION = auto()
    CODE = auto()
    SUBSCRIPTION = auto()
    DENUNCIATION = auto()
    SECRET = auto()
    PAPER = auto()
    READERS = auto()
    BARS = auto()
    MODULE = auto()
    PAGE = auto()
    HIDDEN = auto()  # taken off the portal whole, since a part of it was taken back
    UNREADABLE = auto()  # any of these, in newer data that is damaged

    @property
    def label(self) -> str:
        """The catalogue key of its name."""
        return f"doors.later_{self}"

    @classmethod
    def of_label(cls, label: str) -> Later:
        return next(kind for kind in cls if kind.label == label)


class Finding(Struct, frozen=True):
    """Something that newer data has taken back. The log keeps `subject` for good."""

    kind: Later
    subject: str
    repeated: bool = True
    done_at: int = 0  # when it was first done, if that is known


class Review(Struct, frozen=True):
    """What the restores since the last confirmation have found."""

    restored_at: int
    backup_at: int  # the last log entry of the backup itself; 0 if it has none
    newer_at: int  # the last log entry of the newer data; 0 if none was at hand
    findings: list[Finding]


def end_staff_sign_ins(connection: Connection, now: int, newer_at: int) -> None:
    """End the staff's sign-ins, and the links that may have been used since. The wait begins."""
    staff = update(session).filter_by(door=Door.DESK, ended_at=None)
    ended = connection.execute(staff.values(ended_at=now, ended_by=HUB_ACTOR)).rowcount
    doubtful = link.c.ended_at.is_(None) & (~link.c.reusable | link.c.purpose.in_(_STAFF_LINKS))
    connection.execute(update(link).where(doubtful).values(ended_at=now))
    connection.execute(delete(sso_attempt))
    newer = {"newer_at": newer_at} if newer_at else {}
    record_audit(connection, AuditAction.SIGN_INS_ENDED, HUB, "", now, count=ended, **newer)


def record_finding(connection: Connection, finding: Finding, now: int) -> None:
    done = {"done_at": finding.done_at} if finding.done_at else {}
    action = _ACTIONS[finding.repeated]
    record_audit(connection, action, HUB, finding.subject, now, what=finding.kind.label, **done)


def has_administrator(connection: Connection, *, or_closed: bool = False) -> bool:
    query = select(account.c.person).where(account.c.standing.contains(Role.ADMINISTRATOR))
    return connection.scalar(query if or_closed else query.where(~account.c.closed)) is not None


def add_administrator(connection: Connection, name: str, now: int) -> str:
    """Add an administrator without a password, for the recovery to reset, and return the login."""
    taken = set(connection.scalars(select(account.c.person).union(select(account.c.login))))
    logins = ("quantri" + "-moi" * attempt for attempt in count())
    login = next(login for login in logins if login not in taken)
    new = accounts.NewAccount(person=login, name=name, standing=(Role.ADMINISTRATOR,))
    accounts.enrol_in(connection, new, HUB, now)
    return login


def is_waiting(engine: Engine) -> bool:
    """Return whether the record was restored, and nobody has confirmed its accounts since."""
    if engine in _confirmed:
        return False
    with engine.connect() as connection:
        if connection.scalar(_LAST_STEP) == AuditAction.SIGN_INS_ENDED:
            return True
    _confirmed.add(engine)
    return False


def load_review(engine: Engine) -> Review:
    """Return what the administrator has yet to see. The record must be waiting."""
    confirmed = select(func.coalesce(func.max(audit.c.number), 0)).filter_by(
        act=AuditAction.ACCOUNTS_CONFIRMED
    )
    acts = audit.c.act.in_((AuditAction.SIGN_INS_ENDED, *_ACTIONS.values()))
    with engine.connect() as connection:
        since = audit.c.number > connection.scalar(confirmed)
        rows = connection.execute(select(audit).where(since, acts).order_by(audit.c.number)).all()
        last = [row for row in rows if row.act == AuditAction.SIGN_INS_ENDED][-1]
        of_backup = (
            audit.c.at < last.at,
            audit.c.act != AuditAction.RECORD_RESTORED,
            ~audit.c.detail.contains('"backups.restore'),
        )
        backup_at = connection.scalar(select(func.max(audit.c.at)).where(*of_backup)) or 0
    findings = (_finding_of(row) for row in rows if row.act in _ACTIONS.values())
    newer_at = json.decode(last.detail).get("newer_at", 0)
    return Review(last.at, backup_at, newer_at, [*dict.fromkeys(findings)])


def _finding_of(entry: Row[Any]) -> Finding:
    kind = Later.of_label(json.decode(entry.detail)["what"])
    return Finding(kind, entry.subject, entry.act == AuditAction.REPEATED)


def confirm(engine: Engine, acting_user: ActingUser, now: int) -> None:
    """End the wait."""
    with write(engine) as connection:
        record_audit(connection, AuditAction.ACCOUNTS_CONFIRMED, acting_user, "", now)
