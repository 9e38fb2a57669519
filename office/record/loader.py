"""Reads a session's account: for a job or a command in this process, for a page in a child."""

from __future__ import annotations

from functools import lru_cache
from typing import TYPE_CHECKING, NamedTuple

from msgspec.structs import replace
from sqlalchemy import select

from db.engine import read_only_engine
from hub.errors import UserError
from hub.record.folder import LEFT_BEHIND, RecordLocation, verify_session
from hub.record.replay import VerificationError
from office.documents.tables import paper_items
from office.kit.processes import apart
from office.record.account import Account, Part
from office.record.account_builder import Teller

if TYPE_CHECKING:
    from collections.abc import Callable
    from pathlib import Path

    from sqlalchemy import Engine

    from hub.meeting.state.meeting import Meeting
    from hub.record.proof import VerifiedSession
    from hub.settings import Settings
    from hub.web.requests import PageRequest


class ReadOptions(NamedTuple):
    data: Path
    database: str
    keys: Path
    session: int
    part: Part
    secret: frozenset[str]
    strict: bool = False  # closed times stay out even where the settings let them be exported


def account_in(settings: Settings, office: Engine, session: int, part: Part = Part.OPEN) -> Account:
    """Prove a session in this process, which must not be a hub. Refused if it does not fit."""
    return _read(_wanted(settings, office, session, part))


def strictly_open_account(
    settings: Settings, office: Engine, session: int, without: frozenset[str] = frozenset()
) -> Account:
    """As `account_in`, and without closed times whatever the session's settings say.

    The items in `without` are left out as secret ones are.
    """
    wanted = _wanted(settings, office, session, Part.OPEN)
    return _read(wanted._replace(strict=True, secret=wanted.secret | without))


def account_for(
    request: PageRequest, session: int, part: Part = Part.OPEN, *, strict: bool = False
) -> Account:
    """Return the account for a page, which has checked the visitor's rights itself."""
    wanted = _wanted(request.site.auth.settings, request.site.office, session, part)
    return _read_apart(wanted._replace(strict=strict), request.site.sessions.head(session))


def whole_account_since(settings: Settings, office: Engine, session: int, digest: str) -> Account:
    """Return an account that reaches at least to the event with this digest. A hub may call it."""
    return _read_apart(_wanted(settings, office, session, Part.WHOLE), digest)


def _wanted(settings: Settings, office: Engine, session: int, part: Part) -> ReadOptions:
    with office.connect() as connection:
        secret = frozenset(
            connection.scalars(select(paper_items.c.item).filter_by(session=session))
        )
    where = settings.data_dir, settings.database_url, settings.keys_dir
    return ReadOptions(*where, session, part, secret)


@lru_cache(maxsize=4)
def _read_apart(wanted: ReadOptions, head: str) -> Account:
    """Replaying would hold the interpreter's lock against the hall's sockets for seconds."""
    return apart(Account, _read, wanted)


def meeting_in(settings: Settings, office: Engine, session: int) -> Meeting:
    """Return a session's whole state. As `account_in`, this is not for a hub."""
    return _prove(_wanted(settings, office, session, Part.WHOLE), lambda *_: None).meeting


def _prove(wanted: ReadOptions, see: Callable[..., None]) -> VerifiedSession:
    place = RecordLocation(read_only_engine(wanted.data, wanted.database), wanted.keys)
    try:
        proven = verify_session(place, wanted.session, see)
    except VerificationError as misfit:
        if misfit.what in LEFT_BEHIND:  # a serving hub is burning an annulled vote's ballots
            raise UserError("record.in_a_moment") from misfit
        raise UserError("record.unfit", number=misfit.number) from misfit
    except UserError as lacking:  # libsodium; the office's reasons are whole keys
        raise UserError(f"refusals.{lacking.reason}") from lacking
    finally:
        place.engine.dispose()
    if not proven.head.number:
        raise UserError("record.no_session", session=wanted.session)
    return proven


def _read(wanted: ReadOptions) -> Account:
    teller = Teller()
    proven = _prove(wanted, teller.see)
    if wanted.strict:
        closing = replace(proven.meeting.settings, closed_stops_export=True)
        proven = proven._replace(meeting=replace(proven.meeting, settings=closing))
    return teller.account(wanted.session, proven, wanted.part, wanted.secret)
