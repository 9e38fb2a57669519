"""Repeat in a restored record what a newer one has taken from its accounts and devices.

Nothing is granted: a closed account stays closed, and a duty or a first card is not added.
"""

from collections import defaultdict
from collections.abc import Iterator
from enum import Enum, auto
from typing import Any

from msgspec import json
from sqlalchemy import Connection, Row, delete, func, select, update

from db.accounts import account, device, identity, link
from db.any_release import read_rows
from db.audit import audit
from db.engine import chunked
from db.sessions import session
from hub.auth import accounts, sessions
from hub.auth.audit import AuditAction, record_audit, record_roles
from hub.auth.devices import short_id
from hub.auth.restores import HUB, Finding, Later
from hub.auth.service import Door
from hub.meeting.base import HUB_ACTOR

type Times = defaultdict[tuple[Later, str], set[int]]  # by kind and subject

_KINDS = {
    AuditAction.ACCOUNT_CLOSED: Later.CLOSURE,
    AuditAction.ACCOUNT_OPENED: Later.CLOSURE,
    AuditAction.ROLES_CHANGED: Later.DUTIES,
    AuditAction.CARD_ISSUED: Later.CARD,
    AuditAction.PIN_ISSUED: Later.PIN,
    AuditAction.SECRETS_SET: Later.PASSWORD,
    AuditAction.PASSWORD_CHANGED: Later.PASSWORD,
    AuditAction.PHONE_CHANGED: Later.PASSWORD,
    AuditAction.SSO_LINKED: Later.SSO,
    AuditAction.SSO_UNLINKED: Later.SSO,
    AuditAction.DESK_MADE: Later.DESK,
    AuditAction.DESK_ENDED: Later.DESK,
    AuditAction.DEVICE_BOUND: Later.TABLET,
    AuditAction.DEVICE_ENROLLED: Later.TABLET,
}
_SECRETS = {Later.CARD: ("card",), Later.PIN: ("pin",), Later.PASSWORD: ("password", "totp")}
_WITH_PASSWORD = ("totp_step", "password_set_at", "former_passwords")
_ACCOUNT = account.c[
    "person", "created_at", "closed", "standing", "card", "pin", "password", "totp", *_WITH_PASSWORD
]
_ENTRY = select(*audit.c["number", "at", "act", "subject"])


class Lineage(Enum):
    """How another record relates to a restored one, by their audit logs."""

    FOREIGN = auto()
    OLDER = auto()
    FORKED = auto()  # it went on from an earlier backup, so it may have given the same ids again
    CONTINUED = auto()


def lineage_of(other: Connection, restored: Connection) -> Lineage:
    """Compare a record with one whose restore is under way."""
    restore = select(func.max(audit.c.number)).filter_by(act=AuditAction.RECORD_RESTORED)
    backed_up = _ENTRY.where(audit.c.number < restored.scalar(restore)).limit(1)
    first = restored.execute(backed_up.order_by(audit.c.number)).first()
    if first is None or not _has_entry(other, first):
        return Lineage.FOREIGN
    if _has_entry(other, restored.execute(backed_up.order_by(audit.c.number.desc())).one()):
        return Lineage.CONTINUED
    return Lineage.OLDER if _has_entry(restored, last_entry(other)) else Lineage.FORKED


def last_entry(connection: Connection) -> Row[Any]:
    return connection.execute(_ENTRY.order_by(audit.c.number.desc()).limit(1)).one()


def _has_entry(connection: Connection, entry: Row[Any]) -> bool:
    return connection.execute(_ENTRY.filter_by(number=entry.number)).first() == entry


class LaterChanges:
    """Compares a restored record, in a write transaction, with a newer one.

    `seen` collects the changes of each record that is compared, so that an older one cannot close
    an account that a newer one has opened again.
    """

    def __init__(self, restored: Connection, newer: Connection, seen: Times, now: int) -> None:
        self._restored = restored
        self._newer = newer
        self._seen = seen
        self._now = now
        self._ours, self._theirs = _times(restored), _times(newer)

    def repeat(self) -> list[Finding]:
        """Repeat all that provably concerns the same account or device, and list the rest too."""
        self._end_links()
        findings = [*self._accounts(), *self._devices(), *self._sign_outs()]
        for key, times in self._theirs.items():
            self._seen[key] |= times
        return findings

    def _find(self, kind: Later, subject: str) -> Finding | None:
        """Return the finding for a difference, unless it is the backup that has the later state."""
        ours = self._ours[kind, subject] | self._seen[kind, subject]
        theirs = self._theirs[kind, subject]
        done_at = max(theirs - ours, default=0)
        # The clock decides only if each has changed it unknown to the other.
        if max(ours - theirs, default=-1) >= done_at:
            return None
        return Finding(kind, subject, done_at=done_at)

    def _accounts(self) -> Iterator[Finding]:
        newer = {row.person: row for row in read_rows(self._newer, *_ACCOUNT)}
        unlinked = {row.person for row in _identities(self._restored) - _identities(self._newer)}
        for ours in read_rows(self._restored, *_ACCOUNT):
            if ours.person in newer:
                yield from self._account(ours, newer[ours.person], ours.person in unlinked)

    def _account(self, ours: Row[Any], theirs: Row[Any], is_unlinked: bool) -> Iterator[Finding]:
        differs = {
            Later.DUTIES: set(ours.standing.split()) - set(theirs.standing.split()),
            **{kind: _is_replaced(ours, theirs, names) for kind, names in _SECRETS.items()},
            Later.SSO: is_unlinked,
            Later.CLOSURE: theirs.closed and not ours.closed,
        }
        if ours.created_at != theirs.created_at:  # the same user name, perhaps for somebody else
            changed = [kind for kind in differs if self._theirs.pop((kind, ours.person), None)]
            yield from (Finding(kind, ours.person, False) for kind in changed if differs[kind])
            return
        for kind in filter(differs.get, differs):
            if finding := self._find(kind, ours.person):
                self._take_back(finding, ours, theirs)
                yield finding

    def _take_back(self, finding: Finding, ours: Row[Any], theirs: Row[Any]) -> None:
        connection, person, now = self._restored, finding.subject, self._now
        done = {"done_at": finding.done_at} if finding.done_at else {}
        match finding.kind:
            case Later.DUTIES:
                held = ours.standing.split()
                kept = [role for role in held if role in theirs.standing.split()]
                accounts.update_row(connection, person, standing=" ".join(kept))
                record_roles(connection, HUB, person, now, held, kept, **done)
            case Later.SSO:
                connection.execute(delete(identity).filter_by(person=person))
            case Later.CLOSURE:
                accounts.update_row(connection, person, closed=True)
                record_audit(connection, AuditAction.ACCOUNT_CLOSED, HUB, person, now, **done)
                sessions.end_all(connection, person, HUB, now)
                own = update(link).filter_by(person=person, ended_at=None)
                connection.execute(own.values(ended_at=now))
            case _:
                accounts.update_row(connection, person, **_secrets(theirs, finding.kind))

    def _devices(self) -> Iterator[Finding]:
        """End desks and seats. A device's id is random, so the same id is the same device."""
        columns = device.c["id", "desk", "bound_to"]
        newer = {row.id: row for row in read_rows(self._newer, *columns)}
        trusted = device.c.desk | device.c.bound_to.is_not(None)
        for ours in read_rows(self._restored, *columns, where=trusted):
            theirs, own = newer.get(ours.id), update(device).filter_by(id=ours.id)
            is_desk = theirs and theirs.desk
            if ours.desk and not is_desk and (ended := self._find(Later.DESK, short_id(ours.id))):
                self._restored.execute(own.values(desk=False))
                yield ended
            has_moved = ours.bound_to and not (theirs and theirs.bound_to == ours.bound_to)
            if has_moved and (unbound := self._find(Later.TABLET, short_id(ours.id))):
                self._restored.execute(own.values(bound_to=None, enrolled=False))
                yield unbound

    def _sign_outs(self) -> Iterator[Finding]:
        """End the sign-ins of tablets and displays that have ended. Their ids are random too."""
        ended = read_rows(self._newer, session.c.id, where=session.c.ended_at.is_not(None))
        active = update(session).filter_by(ended_at=None).where(session.c.door != Door.DESK)
        active = active.values(ended_at=self._now, ended_by=HUB_ACTOR)
        updates = (active.where(session.c.id.in_(ids)) for ids in chunked(row.id for row in ended))
        if sum(self._restored.execute(statement).rowcount for statement in updates):
            yield Finding(Later.SIGN_OUT, "")

    def _end_links(self) -> None:
        ended = link.c.reusable & link.c.ended_at.is_not(None)
        for row in read_rows(self._newer, link.c.token, where=ended):
            own = update(link).filter_by(token=row.token, ended_at=None)
            self._restored.execute(own.values(ended_at=self._now))


def _times(connection: Connection) -> Times:
    """Return when each thing was changed. What a restore repeated counts from its first time."""
    times: Times = defaultdict(set)
    acts = audit.c.act.in_((*_KINDS, AuditAction.REPEATED))
    for row in read_rows(connection, *audit.c["at", "act", "subject", "detail"], where=acts):
        detail = json.decode(row.detail)
        if row.act == AuditAction.REPEATED:
            times[Later.of_label(detail["what"]), row.subject].add(detail.get("done_at", 0))
        elif "meeting" not in detail:  # a role in one meeting is no duty
            times[_KINDS[row.act], row.subject].add(detail.get("done_at", row.at))
    return times


def _identities(connection: Connection) -> set[Row[Any]]:
    return set(read_rows(connection, *identity.c["person", "issuer", "subject"]))


def _is_replaced(ours: Row[Any], theirs: Row[Any], names: tuple[str, ...]) -> bool:
    """Return whether the backup has a secret that the newer record has replaced or cancelled."""
    old, new = ([getattr(row, name) for name in names] for row in (ours, theirs))
    return old[0] is not None and old != new


def _secrets(row: Row[Any], kind: Later) -> dict[str, object]:
    """Return the columns that make up a secret, without those that an earlier release lacks."""
    further = _WITH_PASSWORD if kind is Later.PASSWORD else ()
    known = (name for name in further if getattr(row, name) is not None)
    return {name: getattr(row, name) for name in (*_SECRETS[kind], *known)}
