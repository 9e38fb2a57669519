"""Annexes in files of their own, whose words are added to a resolution's draft.

An annex's `doubt` says why a person should check what was read.
"""

from msgspec import Struct, convert, field
from msgspec.structs import replace
from sqlalchemy import ColumnElement, Connection, Engine

from db.engine import write
from hub.settings import Settings
from office.decisions.record.resolutions import sources
from office.decisions.record.resolutions.decided import DraftDecision
from office.decisions.record.resolutions.store import (
    ResolutionWithText,
    find_resolution,
    store_text,
)
from office.decisions.record.resolutions.text.extraction import extract_annex
from office.decisions.record.resolutions.text.fragments import Fragment
from office.kit.database.records import fetch_all
from office.sessions.documents.access import select_versions
from office.sessions.documents.rules import Kind, State
from office.sessions.documents.tables import VersionDetails, versions


class AttachedAnnex(Struct, frozen=True):
    """A document version that is attached as an annex. `fragments` is None until it is read."""

    version: int
    added_at: int  # of the version: after an archive is restored, its id may be another's
    fragments: list[Fragment] | None = field(default=None, name="pieces")
    doubt: str = ""


def attached_to(row: ResolutionWithText | None) -> list[AttachedAnnex]:
    return convert((row.annexes if row else None) or [], list[AttachedAnnex])


def has_unread_annex(row: ResolutionWithText | None) -> bool:
    return row is not None and any(annex["pieces"] is None for annex in row.annexes or ())


def available_annexes(
    connection: Connection,
    row: ResolutionWithText,
    decided: DraftDecision,
    visible: ColumnElement[bool],
) -> list[VersionDetails]:
    """Return one version of each annex in the dossiers that meets the condition `visible`.

    It is the attached version, or else the one that was voted on, or else the newest.
    """
    in_dossiers = sources.drafts_in(row.session, decided.dossiers, Kind.ANNEX) & visible
    attached = {annex.version for annex in attached_to(row)}
    voted = {
        version.id for version in sources.at_the_vote(connection, row.session, decided, Kind.ANNEX)
    }
    usable = (versions.c.state != State.WITHDRAWN) | versions.c.id.in_(attached | voted)
    rows = fetch_all(connection, VersionDetails, select_versions(in_dossiers & usable))
    ranked = sorted(
        rows,
        key=lambda version: (
            version.document,
            version.id in attached,
            version.id in voted,
            version.number,
        ),
    )
    return list({version.document: version for version in ranked}.values())


def follow_annexes(connection: Connection, row: ResolutionWithText, decided: DraftDecision) -> None:
    """After a repeated vote, attach the versions that it was on in place of the earlier ones."""
    if not (annexes := attached_to(row)):
        return
    rows = sources.at_the_vote(connection, row.session, decided, Kind.ANNEX)
    voted = {entry.document: entry for entry in rows}
    for at, annex in enumerate(annexes):
        old = sources.version_of(connection, annex.version)
        if old and (new := voted.get(old.document)) and new.id != old.id:
            annexes[at] = AttachedAnnex(new.id, new.added_at)
    store_text(connection, row.id, annexes=annexes)


def read_annexes(office: Engine, settings: Settings, row: ResolutionWithText) -> bool:
    """Read and store the unread annexes. Return False if some still wait for their pages."""
    before = attached_to(row)
    read = [
        _read(office, settings, annex) if annex.fragments is None else annex for annex in before
    ]
    with write(office) as connection:
        if (
            read != before
            and attached_to(find_resolution(connection, row.session, row.item)) == before
        ):
            store_text(connection, row.id, annexes=read)
    return all(annex.fragments is not None for annex in read)


def _read(office: Engine, settings: Settings, annex: AttachedAnnex) -> AttachedAnnex:
    with office.connect() as connection:
        version = sources.version_of(connection, annex.version)
        if version and sources.is_in_work(connection, version.rendition):
            return annex
        version = sources.version_of(connection, annex.version)
    blocks, _, how = sources.blocks_of(office, settings, version) if version else ([], [], "")
    if not (version and blocks):
        return replace(annex, fragments=[], doubt="annex_unread")
    return replace(
        annex,
        fragments=extract_annex(blocks, f"a{annex.version}", version.title),
        doubt=how,
    )
