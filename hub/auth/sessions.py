"""Server-side sign-in sessions, checked on every request and revocable one by one.

The cookie holds only a random token, and the database its digest. Roles are not stored here; they
come from the meeting each time.
"""

import secrets
from collections.abc import Iterable
from contextlib import suppress
from typing import NamedTuple

from msgspec import Struct
from sqlalchemy import (
    ColumnElement,
    Connection,
    RowMapping,
    bindparam,
    func,
    insert,
    select,
    update,
)
from sqlalchemy.exc import DBAPIError

from db.accounts import account
from db.engine import chunked, write
from db.sessions import session
from hub.auth.audit import ActingUser, AuditAction, record_audit
from hub.auth.keys import new_token, token_digest
from hub.auth.service import DAY, HOUR, MINUTE, AuthService, ClientInfo, Door
from hub.errors import UserError
from hub.settings import Settings

AGENT_LENGTH = 200
_PRIME = 1_000_000_007  # keeps a sum of many timestamps from overflowing


class Session(Struct, frozen=True, kw_only=True):
    """One sign-in of one person (or display) on one device."""

    id: str
    person: str
    door: Door
    device: str
    signed_in: int
    address: str
    agent: str
    created_at: int
    seen_at: int
    expires_at: int
    by_pin: bool = False
    room_only: bool = False
    by_sso: bool = False
    desk_of: int | None = None
    active_at: int = 0  # kept only while there is an idle limit
    on_screen: bool = False

    @property
    def is_display(self) -> bool:
        """Whether this is a display, which has one role and no account."""
        return self.door is Door.WALL


class NewSession(Struct, frozen=True):
    """A new session, its plain token for the cookie, and the ids of the sessions it replaced."""

    session: Session
    token: str
    replaced: tuple[str, ...] = ()


class ActiveSessions(NamedTuple):
    """The ids of all active sessions, and of those whose ballots count."""

    all: set[str]
    latest: set[str]


class _Candidate(NamedTuple):
    person: str
    door: str
    order: int
    id: str


# Built once: when a whole hall reconnects, every screen is looked up.
_ACTIVE = session.c.ended_at.is_(None) & (session.c.expires_at > bindparam("now"))
_BY_TOKENS = select(session).where(
    session.c.token.in_(bindparam("tokens", expanding=True)), _ACTIVE
)
_BY_TOKEN = select(session).where(session.c.token == bindparam("digest"), _ACTIVE)
_CANDIDATES = select(session.c.person, session.c.door, session.c.signed_in, session.c.id).where(
    _ACTIVE
)
_OWNERS = select(session.c.person).where(session.c.id.in_(bindparam("ids", expanding=True)))
_CANDIDATES_OF = _CANDIDATES.where(session.c.person.in_(_OWNERS))
_FINGERPRINT = select(
    func.count(), func.coalesce(func.sum(session.c.created_at % _PRIME), 0)
).where(_ACTIVE)


def create_session(
    connection: Connection,
    settings: Settings,
    person: str,
    door: Door,
    client: ClientInfo,
    now: int,
) -> NewSession:
    """Create a session in the caller's transaction, replacing the device's one of the same door.

    The caller must announce `replaced` after the commit. `signed_in` counts the person's sign-ins,
    protected by a lock on their account's row (SQLite has a single writer anyway).
    """
    connection.execute(select(account.c.person).where(account.c.person == person).with_for_update())
    last = select(func.max(session.c.signed_in)).where(session.c.person == person)
    token = new_token()
    row = {
        "id": secrets.token_hex(12),
        "person": person,
        "door": door,
        "device": client.device,
        "signed_in": (connection.execute(last).scalar() or 0) + 1,
        "address": client.address,
        "agent": client.agent[:AGENT_LENGTH],
        "created_at": now,
        "seen_at": now,
        "expires_at": now + _lifetime(settings, door),
    }
    if door is Door.DESK:
        connection.execute(update(account).filter_by(person=person).values(staff_seen_at=now))
    on_device = (session.c.device == client.device) & (session.c.door == door)
    replaced = _end(connection, on_device, person, now)
    connection.execute(insert(session).values(row | {"token": token_digest(token)}))
    return NewSession(_session(row), token, tuple(replaced))


def renew_session(
    connection: Connection, settings: Settings, device: str, door: Door, now: int
) -> str | None:
    """Return a new token for a device's session, if it has one. This is no new sign-in."""
    token = new_token()
    own = update(session).filter_by(device=device, door=door, ended_at=None)
    renewal = own.values(token=token_digest(token), expires_at=now + _lifetime(settings, door))
    return token if connection.execute(renewal).rowcount else None


def extend(auth: AuthService, current: Session, address: str, now: int) -> int:
    """Give a session its whole lifetime again, and return that. Return 0 if it was not extended.

    It is extended at most once an hour, never shortened, and left as it is on a full disk.
    """
    lifetime = _lifetime(auth.settings, current.door)
    if now + lifetime - current.expires_at < HOUR:
        return 0
    own = update(session).filter_by(id=current.id)
    try:
        with write(auth.engine) as connection:
            connection.execute(own.values(expires_at=now + lifetime, address=address))
    except DBAPIError:
        return 0
    return lifetime


def replace_token(auth: AuthService, id: str) -> str:
    """Give a session a new token and return it. The old one ends; open sockets go on."""
    token = new_token()
    with write(auth.engine) as connection:
        connection.execute(update(session).filter_by(id=id).values(token=token_digest(token)))
    return token


def find(auth: AuthService, token: str, now: int) -> Session | None:
    """Return a token's active session, if any, and update `seen_at` at most once a minute.

    A failed update is ignored, so that pages stay readable on a full disk.
    """
    with auth.engine.connect() as connection:
        found = connection.execute(_BY_TOKEN, {"digest": token_digest(token), "now": now})
        row = found.mappings().first()
    active = None if row is None else _session(row)
    if active is not None and now - active.seen_at >= MINUTE:
        with suppress(DBAPIError), write(auth.engine) as connection:
            statement = update(session).where(session.c.id == active.id).values(seen_at=now)
            connection.execute(statement)
    return active


def find_in(connection: Connection, tokens: Iterable[str], now: int) -> dict[str, Session]:
    """Return the active sessions by token, using an existing connection."""
    digests = {token_digest(token): token for token in tokens}
    by_token: dict[str, Session] = {}
    for chunk in chunked(digests):
        rows = connection.execute(_BY_TOKENS, {"tokens": chunk, "now": now}).mappings()
        by_token |= {digests[row["token"]]: _session(row) for row in rows}
    return by_token


def of_person(auth: AuthService, person: str, now: int) -> list[Session]:
    """Return a person's active sessions, newest first."""
    query = select(session).where(session.c.person == person, _ACTIVE)
    with auth.engine.connect() as connection:
        rows = connection.execute(
            query.order_by(session.c.signed_in.desc()), {"now": now}
        ).mappings()
        return [_session(row) for row in rows]


def list_sessions(auth: AuthService, now: int) -> list[Session]:
    """Return all active sessions, each person's newest last."""
    query = select(session).where(_ACTIVE).order_by(session.c.signed_in)
    with auth.engine.connect() as connection:
        return [_session(row) for row in connection.execute(query, {"now": now}).mappings()]


def is_latest(auth: AuthService, id: str, now: int) -> bool:
    """Return whether ballots count from this session."""
    return id in latest(auth, {id}, now)


def latest(auth: AuthService, ids: Iterable[str], now: int) -> set[str]:
    """Return those of `ids` whose ballots count: each delegate's latest sign-in.

    Only active sessions compete, so revoking an intruder's restores the delegate's own tablet. A
    seat session outranks a desk session, so the chair's console does not displace their tablet.
    """
    with auth.engine.connect() as connection:
        return latest_in(connection, ids, now)


def latest_in(connection: Connection, ids: Iterable[str], now: int) -> set[str]:
    """Like `latest`, using an existing connection."""
    requested = set(ids)
    candidates: list[_Candidate] = []
    for chunk in chunked(requested):
        rows = connection.execute(_CANDIDATES_OF, {"ids": chunk, "now": now})
        candidates += map(_Candidate._make, rows)
    return _latest_per_person(candidates) & requested


def fingerprint(auth: AuthService, now: int) -> tuple[int, ...]:
    """Return a cheap fingerprint that changes whenever a session begins or ends."""
    with auth.engine.connect() as connection:
        return tuple(connection.execute(_FINGERPRINT, {"now": now}).one())


def active_sessions(auth: AuthService, now: int) -> ActiveSessions:
    """Return all active sessions in one query, for the periodic check of the sockets."""
    with auth.engine.connect() as connection:
        candidates = [
            _Candidate._make(row) for row in connection.execute(_CANDIDATES, {"now": now})
        ]
    return ActiveSessions(
        {candidate.id for candidate in candidates}, _latest_per_person(candidates)
    )


def display_tokens(auth: AuthService, now: int) -> dict[str, str]:
    """Return the signed-in displays by hexadecimal token digest."""
    query = select(session.c.token, session.c.person).where(session.c.door == Door.WALL, _ACTIVE)
    with auth.engine.connect() as connection:
        return {row.token.hex(): row.person for row in connection.execute(query, {"now": now})}


def revoke(auth: AuthService, id: str, acting_user: ActingUser, now: int, **detail: str) -> None:
    """End one session; its sockets close within a second."""
    with write(auth.engine) as connection:
        person = connection.execute(select(session.c.person).where(session.c.id == id)).scalar()
        ended = _end(connection, session.c.id == id, acting_user.actor, now)
        if person is None or not ended:
            raise UserError("doors.session_gone")
        action = AuditAction.SIGNED_OUT if acting_user.actor == person else AuditAction.REVOKED
        record_audit(connection, action, acting_user, person, now, session=id, **detail)
    auth.notify_revoked(ended)


def revoke_person(
    auth: AuthService, person: str, acting_user: ActingUser, now: int, keep: str = ""
) -> int:
    """End all sessions of a person but `keep`; return how many."""
    with write(auth.engine) as connection:
        ended = end_all(connection, person, acting_user, now, keep)
    auth.notify_revoked(ended)
    return len(ended)


def revoke_other_seats(auth: AuthService, own: Session, acting_user: ActingUser, now: int) -> None:
    """End other people's sessions at the seat's door, on the device of a session."""
    others = (session.c.device == own.device) & (session.c.person != own.person)
    query = select(session.c.id).where(others, session.c.door == Door.SEAT, _ACTIVE)
    with auth.engine.connect() as connection:
        ids = connection.scalars(query, {"now": now}).all()
    for id in ids:
        with suppress(UserError):  # it has just ended
            revoke(auth, id, acting_user, now)


def end_all(
    connection: Connection, person: str, acting_user: ActingUser, now: int, keep: str = ""
) -> list[str]:
    """End a person's sessions in the caller's transaction. Return the ids to announce."""
    condition = (session.c.person == person) & (session.c.id != keep)
    ended = _end(connection, condition, acting_user.actor, now)
    if ended:
        record_audit(connection, AuditAction.REVOKED, acting_user, person, now, count=len(ended))
    return ended


def end_staff_sessions(
    connection: Connection, person: str, acting_user: ActingUser, now: int, keep: str
) -> list[str]:
    """End a person's other sessions at the staff's door, except those by PIN. Return their ids."""
    condition = (session.c.person == person) & (session.c.id != keep)
    is_staff = (session.c.door == Door.DESK) & ~session.c.by_pin
    return _end(connection, condition & is_staff, acting_user.actor, now)


def end_on_device(
    connection: Connection, device: str, acting_user: ActingUser, now: int
) -> list[str]:
    """End a device's sessions, except a display's, in the caller's transaction."""
    condition = (session.c.device == device) & (session.c.door != Door.WALL)
    return _end(connection, condition, acting_user.actor, now)


def end_by_sso(connection: Connection, person: str, acting_user: ActingUser, now: int) -> list[str]:
    """End a person's sessions from single sign-on, in the caller's transaction."""
    return _end(connection, (session.c.person == person) & session.c.by_sso, acting_user.actor, now)


def _latest_per_person(candidates: Iterable[_Candidate]) -> set[str]:
    """Return, for each person, the session whose ballots count."""
    last: dict[str, tuple[bool, int, str]] = {}
    for person, door, order, id in candidates:
        if door != Door.WALL:
            last[person] = max(last.get(person, (False, 0, "")), (door == Door.SEAT, order, id))
    return {rank[2] for rank in last.values()}


def _end(connection: Connection, condition: ColumnElement[bool], actor: str, now: int) -> list[str]:
    condition = condition & session.c.ended_at.is_(None)
    ended = list(connection.execute(select(session.c.id).where(condition)).scalars())
    query = update(session).where(session.c.id.in_(ended)).values(ended_at=now, ended_by=actor)
    connection.execute(query)
    return ended


def _lifetime(settings: Settings, door: Door) -> int:
    match door:
        case Door.SEAT:
            return settings.seat_session_hours * HOUR
        case Door.DESK:
            return settings.staff_session_hours * HOUR
        case Door.WALL:
            return settings.display_session_days * DAY


def _session(row: RowMapping | dict[str, object]) -> Session:
    names = (name for name in Session.__struct_fields__ if name in row)
    return Session(**{name: row[name] for name in names} | {"door": Door(row["door"])})  # type: ignore[arg-type]
