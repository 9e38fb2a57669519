"""The draft that was voted on, kept for comparison when the office supplies another."""

from msgspec import Struct, convert, field
from sqlalchemy import Connection, Engine

from db.engine import write
from hub.settings import Settings
from office.decisions.record.resolutions import sources
from office.decisions.record.resolutions.decided import DraftDecision
from office.decisions.record.resolutions.store import (
    ResolutionWithText,
    find_resolution,
    store_text,
)
from office.decisions.record.resolutions.text.details import Details
from office.decisions.record.resolutions.text.fragments import Fragment


class VotedDraft(Struct, frozen=True):
    """The draft that was voted on. `fragments` is empty if there was none, or it is unreadable."""

    version: int | None = None
    fragments: list[Fragment] = field(default_factory=list, name="pieces")
    details: Details = field(default_factory=Details)
    reading: bool = False


def voted_draft(row: ResolutionWithText | None) -> VotedDraft:
    return convert((row.voted if row else None) or {}, VotedDraft)


def is_supplied(row: ResolutionWithText | None) -> bool:
    """Return whether the text comes from the office instead of the version that was voted on."""
    if row is None or not row.chosen:
        return False
    return not (row.version and row.voted and row.version == row.voted["version"])


def lacks_voted(row: ResolutionWithText | None) -> bool:
    """Return whether the office chose a draft, and the voted one is not yet read to compare."""
    return bool(row and row.chosen and row.basis and (not row.voted or row.voted["reading"]))


def store_voted_version(connection: Connection, session: int, decided: DraftDecision) -> None:
    """Store which version was voted on, if the office chose a draft and that is not known yet."""
    row = find_resolution(connection, session, decided.item)
    if row and row.chosen and not row.voted:
        results = [entry.id for entry in sources.at_the_vote(connection, session, decided)]
        version = row.version if row.version in results else next(reversed(results), None)
        store_text(connection, row.id, voted=VotedDraft(version, reading=bool(results)))


def read_voted(office: Engine, settings: Settings, row: ResolutionWithText) -> bool:
    """Store the voted version's words. Return False while its pages are being made."""
    assert row.voted is not None, "the caller checks that the voted version is known"
    version = row.voted["version"]
    if (result := sources.read_if_ready(office, settings, version)) is None:
        return False
    voted = VotedDraft(version, result.get("draft", []), result.get("details", Details()))
    with write(office) as connection:
        now = find_resolution(connection, row.session, row.item)
        if now and now.voted == row.voted:
            store_text(connection, row.id, voted=voted)
    return True
