"""Loads a session's account: in this process for a job or command, in a child for a page."""

from collections.abc import Callable
from functools import lru_cache
from pathlib import Path
from typing import NamedTuple

from msgspec.structs import replace
from sqlalchemy import Engine, select

from db.engine import read_only_engine
from hub.errors import UserError
from hub.meeting.state.meeting import Meeting
from hub.record.folder import LEFT_BEHIND, RecordLocation, verify_session
from hub.record.proof import VerifiedSession
from hub.record.replay import VerificationError
from hub.settings import Settings
from hub.web.requests import PageRequest
from office.decisions.record.account import Account, Part
from office.decisions.record.account_builder import AccountBuilder
from office.kit.processes import apart
from office.sessions.documents.tables import paper_items


class ReadOptions(NamedTuple):
    data: Path
    database: str
    keys: Path
    session: int
    part: Part
    secret: frozenset[str]
    strict: bool = False  # closed times stay out even where the settings let them be exported


def account_in(settings: Settings, office: Engine, session: int, part: Part = Part.OPEN) -> Account:
    """Verify a session's journal and return its account. Raise UserError if that fails.

    This takes seconds, so it must not run in a hub's own process.
    """
    return _read(_read_options(settings, office, session, part))


def strictly_open_account(
    settings: Settings, office: Engine, session: int, without: frozenset[str] = frozenset()
) -> Account:
    """Return the open account, without closed periods even if the session's settings allow them.

    The items in `without` are left out as secret ones are. Like `account_in`, it is not for a hub.
    """
    options = _read_options(settings, office, session, Part.OPEN)
    return _read(options._replace(strict=True, secret=options.secret | without))


def account_for(
    request: PageRequest, session: int, part: Part = Part.OPEN, *, strict: bool = False
) -> Account:
    """Return the account for a page. The caller checks the user's rights."""
    options = _read_options(request.site.auth.settings, request.site.office, session, part)
    return _read_in_child(options._replace(strict=strict), request.site.sessions.head(session))


def whole_account_since(settings: Settings, office: Engine, session: int, digest: str) -> Account:
    """Return an account that reaches at least to the event with this digest. A hub may call it."""
    return _read_in_child(_read_options(settings, office, session, Part.WHOLE), digest)


def _read_options(settings: Settings, office: Engine, session: int, part: Part) -> ReadOptions:
    with office.connect() as connection:
        secret = frozenset(
            connection.scalars(select(paper_items.c.item).filter_by(session=session))
        )
    where = settings.data_dir, settings.database_url, settings.keys_dir
    return ReadOptions(*where, session, part, secret)


@lru_cache(maxsize=4)
def _read_in_child(options: ReadOptions, head: str) -> Account:
    """Read an account in a child process. `head` only serves as the cache's key.

    In the hub, replaying would hold the interpreter's lock against the hall's sockets for seconds.
    """
    return apart(Account, _read, options)


def meeting_in(settings: Settings, office: Engine, session: int) -> Meeting:
    """Return a session's whole state. Like `account_in`, this is not for a hub."""
    return _verify(_read_options(settings, office, session, Part.WHOLE), lambda *_: None).meeting


def _verify(options: ReadOptions, see: Callable[..., None]) -> VerifiedSession:
    """Verify a session's journal, and pass each step to `see`. Raise UserError if that fails."""
    place = RecordLocation(read_only_engine(options.data, options.database), options.keys)
    try:
        verified = verify_session(place, options.session, see)
    except VerificationError as error:
        if error.what in LEFT_BEHIND:  # a serving hub is destroying an annulled vote's ballots
            raise UserError("record.in_a_moment") from error
        raise UserError("record.unfit", number=error.number) from error
    except UserError as lacking:  # libsodium; the office's reasons are whole keys
        raise UserError(f"refusals.{lacking.reason}") from lacking
    finally:
        place.engine.dispose()
    if not verified.head.number:
        raise UserError("record.no_session", session=options.session)
    return verified


def _read(options: ReadOptions) -> Account:
    builder = AccountBuilder()
    verified = _verify(options, builder.see)
    if options.strict:
        closing = replace(verified.meeting.settings, closed_stops_export=True)
        verified = verified._replace(meeting=replace(verified.meeting, settings=closing))
    return builder.account(options.session, verified, options.part, options.secret)
