"""Sign-in links: single-use, or reusable for demonstrations and rehearsals.

Opening a link changes nothing, so a chat app's preview signs nobody in; a button redeems it. The
token appears only in that page's URL and form. It is stored as a digest and never logged.
"""

import secrets
from contextlib import suppress
from enum import StrEnum

from msgspec import Struct
from msgspec.structs import replace
from sqlalchemy import ColumnElement, Connection, RowMapping, Select, func, select, update
from sqlalchemy import insert as insert_into

from db.accounts import account, link
from db.displays import display
from db.engine import write
from db.sessions import session
from hub.auth import (
    accounts,
    first_run,
    identities,
    networks,
    recovery,
    sessions,
    shared_recovery,
    sign_in,
    totp,
)
from hub.auth.audit import ActingUser, AuditAction, record_audit
from hub.auth.keys import new_token, token_digest
from hub.auth.service import DAY, HOUR, AuthService, ClientInfo, Door
from hub.auth.sessions import NewSession
from hub.auth.totp import Enrolment
from hub.errors import UserError
from hub.meeting.base import HUB_ACTOR
from hub.meeting.people import Role

FIRST_ADMINISTRATOR = "admin"
REUSABLE_DAYS = 3650


class Purpose(StrEnum):
    """What a link is good for."""

    SEAT = "seat"
    DESK = "desk"
    WALL = "wall"
    ROOM = "room"  # a staff sign-in limited to operating a remote room
    REHEARSAL = "rehearsal"  # shared by all tablets; each gets its own seat
    SET_UP = "set_up"  # choose a password and enrol a phone: new staff, and recovery


class LinkInfo(Struct, frozen=True, kw_only=True):
    """What the page of a link shows."""

    person: str
    name: str
    login: str
    purpose: Purpose


def issue(
    auth: AuthService,
    person: str,
    purpose: Purpose,
    acting_user: ActingUser,
    now: int,
    *,
    reusable: bool = False,
) -> str:
    """Create a link and return its token. A set-up link replaces any earlier unused one."""
    token = new_token()
    row = {
        "id": secrets.token_hex(8),
        "token": token_digest(token),
        "person": person,
        "purpose": purpose,
        "reusable": reusable,
        "made_by": acting_user.actor,
        "made_at": now,
        "expires_at": now + (REUSABLE_DAYS * DAY if reusable else _lifetime(auth)),
    }
    earlier = (link.c.person == person) & (link.c.purpose == purpose) & link.c.ended_at.is_(None)
    with write(auth.engine) as connection:
        accounts.refuse_closed(connection, person)
        if purpose is Purpose.SET_UP:
            connection.execute(update(link).where(earlier).values(ended_at=now))
        connection.execute(insert_into(link).values(row))
        record_audit(
            connection,
            AuditAction.LINK_ISSUED,
            acting_user,
            person,
            now,
            purpose=purpose,
            reusable=reusable,
        )
    return token


def administrators(auth: AuthService) -> dict[str, str]:
    """Return the people whose password and phone the server's keeper may reset, by user name."""
    return {
        found.login.casefold(): found.person
        for found in accounts.list_accounts(auth)
        if Role.ADMINISTRATOR in found.standing and not found.closed
    }


def first_administrator(auth: AuthService, name: str, now: int) -> str | None:
    """Return a set-up token for the first administrator, if no administrator can sign in.

    That includes a TOTP secret encrypted with a lost key. Once an administrator can sign in again,
    the link printed meanwhile is revoked.
    """
    is_administrator = account.c.password.is_not(None) & account.c.standing.contains(
        Role.ADMINISTRATOR
    )
    with auth.engine.connect() as connection:
        totp_secrets = connection.scalars(select(account.c.totp).where(is_administrator)).all()
        existing_name = connection.scalar(
            select(account.c.name).where(account.c.person == FIRST_ADMINISTRATOR)
        )
    acting_user = ActingUser(HUB_ACTOR, "")
    if any(secret is None or auth.key.can_unseal(secret) for secret in totp_secrets):
        _end_printed(auth, acting_user, now)
        return None
    others = administrators(auth).values()
    if existing_name is not None and others and FIRST_ADMINISTRATOR not in others:
        return None  # that account is closed or has other duties now, so its link would not help
    if existing_name is None and not totp_secrets:
        with suppress(OSError):  # Health offers it later
            recovery.encrypt_once_printed(auth.settings.keys_dir)
        shared_recovery.share_at_start(auth, now)
    standing = (Role.ADMINISTRATOR,)
    first = accounts.NewAccount(
        person=FIRST_ADMINISTRATOR, name=existing_name or name, standing=standing
    )
    accounts.enrol(auth, [first], acting_user, now)
    return issue(auth, FIRST_ADMINISTRATOR, Purpose.SET_UP, acting_user, now)


def _end_printed(auth: AuthService, acting_user: ActingUser, now: int) -> None:
    """End the set-up link that the hub itself has issued; an ordinary start writes nothing."""
    printed = (
        (link.c.person == FIRST_ADMINISTRATOR)
        & (link.c.purpose == Purpose.SET_UP)
        & (link.c.made_by == HUB_ACTOR)
        & link.c.ended_at.is_(None)
    )
    with auth.engine.connect() as connection:
        if connection.execute(select(link.c.id).where(printed)).first() is None:
            return
    with write(auth.engine) as connection:
        count = connection.execute(update(link).where(printed).values(ended_at=now)).rowcount
        record_audit(
            connection, AuditAction.LINK_ENDED, acting_user, FIRST_ADMINISTRATOR, now, count=count
        )


def look_up(auth: AuthService, token: str, now: int) -> LinkInfo:
    """Look up a valid link without redeeming it."""
    with auth.engine.connect() as connection:
        row = connection.execute(_select_valid(token, now)).mappings().one_or_none()
    if row is None:
        raise UserError("doors.link_ended")
    return _link_info(row)


def redeem(auth: AuthService, token: str, client: ClientInfo, now: int) -> NewSession:
    """Redeem a link and sign in."""
    found = look_up(auth, token, now)
    if found.purpose is Purpose.SEAT:
        networks.check_device(auth, found.person, client, now)
    with write(auth.engine) as connection:
        row = _consume(connection, token, now)
        for_room = row["purpose"] == Purpose.ROOM
        if not for_room and row["purpose"] not in set(Door):
            raise UserError("doors.link_ended")
        door = Door.DESK if for_room else Door(row["purpose"])
        new_session = sign_in.by_link(connection, auth, row["person"], door, client, now)
        new_session = _for_room_only(connection, new_session) if for_room else new_session
    auth.notify_revoked(list(new_session.replaced))
    return new_session


def _for_room_only(connection: Connection, new_session: NewSession) -> NewSession:
    """Limit a passwordless session to the room, whatever roles its person gains later."""
    condition = session.c.id == new_session.session.id
    connection.execute(update(session).where(condition).values(room_only=True))
    return replace(new_session, session=replace(new_session.session, room_only=True))


def set_up(
    auth: AuthService,
    token: str,
    password: str,
    enrolment: Enrolment | None,
    client: ClientInfo,
    now: int,
    *,
    first: first_run.FirstAccount | None = None,
) -> NewSession:
    """Redeem a set-up link: store the credentials, end all earlier sessions and sign in."""
    found = look_up(auth, token, now)
    if found.purpose is not Purpose.SET_UP:
        raise UserError("doors.link_ended")
    credentials = accounts.make_secrets(auth, found.person, password, enrolment)
    with write(auth.engine) as connection:
        row = _consume(connection, token, now)
        acting_user = ActingUser(row["person"], client.address)
        accounts.store_secrets(connection, auth, row["person"], credentials, acting_user, now)
        ended = sessions.end_all(connection, row["person"], acting_user, now)
        # Whoever had the old credentials could have linked an identity of their own.
        ended += identities.unlink_in(connection, row["person"], acting_user, now)
        if first:
            ended += first_run.start(connection, row["person"], first, client, now)
        new_session = sign_in.by_link(connection, auth, row["person"], Door.DESK, client, now)
    auth.notify_revoked([*ended, *new_session.replaced])
    return new_session


def verify_enrolment(secret: str, code: str, now: int) -> Enrolment:
    """Check the first code for a new TOTP secret, and return the enrolment."""
    step = totp.matching_step(secret, code, now)
    if step == 0:
        raise UserError("doors.wrong_code")
    return Enrolment(secret, step)


def count_valid(auth: AuthService, person: str, now: int) -> int:
    """Return how many of a person's links can still be used."""
    query = select(link.c.id).where(
        link.c.person == person, link.c.ended_at.is_(None), link.c.expires_at > now
    )
    with auth.engine.connect() as connection:
        return len(connection.execute(query).all())


def revoke_links(auth: AuthService, person: str, acting_user: ActingUser, now: int) -> int:
    """End all links of a person; return how many."""
    condition = (link.c.person == person) & link.c.ended_at.is_(None)
    with write(auth.engine) as connection:
        count = connection.execute(update(link).where(condition).values(ended_at=now)).rowcount
        if count:
            record_audit(connection, AuditAction.LINK_ENDED, acting_user, person, now, count=count)
    return count


def _consume(connection: Connection, token: str, now: int) -> RowMapping:
    """Return a valid link, and end it unless it is reusable."""
    row = connection.execute(_select_valid(token, now)).mappings().one_or_none()
    if row is None:
        raise UserError("doors.link_ended")
    if not row["reusable"]:
        connection.execute(update(link).where(link.c.id == row["id"]).values(ended_at=now))
    return row


def _select_valid(token: str, now: int) -> Select[tuple[object, ...]]:
    """Select a link still in force, with the name of its person or display."""
    valid: ColumnElement[bool] = (
        (link.c.token == token_digest(token))
        & link.c.ended_at.is_(None)
        & (link.c.expires_at > now)
    )
    open_account = (account.c.person == link.c.person) & ~account.c.closed
    name = func.coalesce(account.c.name, display.c.name)
    joined = link.outerjoin(account, open_account).outerjoin(display, display.c.id == link.c.person)
    columns = select(link, name.label("name"), account.c.login)
    return columns.select_from(joined).where(valid, name.is_not(None))


def _link_info(row: RowMapping) -> LinkInfo:
    return LinkInfo(
        person=row["person"],
        name=row["name"],
        login=row["login"] or "",
        purpose=Purpose(row["purpose"]),
    )


def _lifetime(auth: AuthService) -> int:
    return auth.settings.set_up_link_hours * HOUR
