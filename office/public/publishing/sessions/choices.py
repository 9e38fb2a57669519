"""What a clerk may choose to publish of a session, and what they chose last."""

from msgspec import Struct, convert, to_builtins
from msgspec.structs import replace
from sqlalchemy import Connection, func, select

from hub.catalogue import text
from office.decisions.record.minutes.earlier_papers import VERSIONS_WITH_REASONS
from office.decisions.record.resolutions.tables import resolutions
from office.kit.council.profile import current_profile
from office.kit.database.records import fetch_all
from office.kit.files.tables import files
from office.public.publishing.editions import State as EditionState
from office.public.publishing.editions import edition_condition
from office.public.publishing.papers import IS_CLOSED, IS_TAKEN_BACK, is_wrong_scan
from office.public.publishing.sessions.file_notes import VersionWithPublicFile
from office.public.publishing.sessions.public import SESSIONS
from office.public.publishing.sessions.tables import choices
from office.public.publishing.tables import edition_files, editions
from office.sessions.documents.access import select_versions
from office.sessions.documents.redaction.copies import bars_of, copy_of
from office.sessions.documents.redaction.remarks import hidden_content, still_hides
from office.sessions.documents.redaction.tables import PUBLIC_FILE, public_copies
from office.sessions.documents.rules import State
from office.sessions.documents.tables import VersionDetails, documents, renditions, versions


class OfferedVersion(VersionWithPublicFile, frozen=True):
    size: int  # of its public file
    is_closed: bool  # it rests on closed business


class Choice(Struct, frozen=True, kw_only=True):
    documents: frozenset[int] = frozenset()  # versions: a revised document is chosen anew
    disclosed: frozenset[int] = frozenset()  # those of them that were chosen as closed business
    without: frozenset[str] = frozenset()  # items, with all that was said and decided on them
    names: bool = True
    sound: bool = True
    unchecked: bool = False  # also the texts that nobody has confirmed
    minutes: bool = False
    declined: frozenset[int] = frozenset()  # signed resolutions that the clerk unticked
    upto: int = 0  # the journal's last event when it was made
    flagged: tuple[tuple[int, list[int]], ...] = ()  # versions, and their pages with personal data


def proposed_choice(connection: Connection, session: int, *, of_a_body: bool) -> Choice:
    """Return the last choice, or else the usual one, with new resolutions and replaced scans.

    It has closed business only if a clerk chose that knowingly.
    """
    if kept := connection.scalar(select(choices.c.choice).filter_by(session=session)):
        choice = convert(kept, Choice)
    else:
        in_full = not (of_a_body or current_profile().is_commune)
        choice = Choice(names=in_full, sound=in_full)
    signed = signed_resolutions(connection, session) - choice.declined
    wrong = select(versions.c.document).where(versions.c.id.in_(choice.documents), is_wrong_scan())
    scanned_again = select(versions.c.id).filter_by(reason=text("vi", "outgoing.scan_replaced"))
    scans = connection.scalars(scanned_again.where(versions.c.document.in_(wrong.correlate(None))))
    proposed = choice.documents.union(signed, scans)
    closed = select(versions.c.id).join(documents).where(documents.c.session == session, IS_CLOSED)
    return replace(
        choice, documents=proposed - (set(connection.scalars(closed)) - choice.disclosed)
    )


def signed_resolutions(connection: Connection, session: int) -> frozenset[int]:
    """Return the versions on offer that are the signed papers of resolutions."""
    filed = set(connection.scalars(select(resolutions.c.document).filter_by(session=session)))
    return frozenset(
        version.id
        for version in on_offer(connection, session)
        if version.document in filed and version.number == 1 and not still_hides(version.remarks)
    )


def keep_choice(connection: Connection, session: int, choice: Choice) -> None:
    connection.execute(choices.delete().filter_by(session=session))
    connection.execute(choices.insert().values(session=session, choice=to_builtins(choice)))


def on_offer(connection: Connection, session: int) -> list[OfferedVersion]:
    """Return the newest issued version of each document that is addressed to all delegates."""
    issued = (documents.c.session == session) & (versions.c.state == State.ISSUED)
    open_to_all = ~IS_TAKEN_BACK & (renditions.c.state != "erased")
    wanted = select_versions(issued & open_to_all).add_columns(PUBLIC_FILE.label("file"))
    wanted = wanted.join(files, files.c.digest == func.coalesce(PUBLIC_FILE, renditions.c.pdf))
    wanted = wanted.add_columns(IS_CLOSED.label("is_closed"))
    wanted = wanted.add_columns(files.c.size).order_by(documents.c.id, versions.c.number)
    return list(
        {
            version.document: version for version in fetch_all(connection, OfferedVersion, wanted)
        }.values()
    )


def withheld_for_reasons(connection: Connection, session: int) -> list[str]:
    """Return the titles of the issued documents that may state a reason for absence."""
    issued = (documents.c.session == session) & (versions.c.state == State.ISSUED)
    stating = select(documents.c.title).join_from(versions, documents).distinct()
    query = stating.where(issued, versions.c.id.in_(VERSIONS_WITH_REASONS))
    return sorted(connection.scalars(query))


def predecessors(connection: Connection, latest: VersionDetails) -> list[VersionDetails]:
    """Return the earlier versions of a document that are published and may stay so."""
    if bars_of(copy_of(connection, latest.rendition)) or hidden_content(latest.remarks):
        return []  # they may show what is blacked out in this one
    is_published = edition_condition(SESSIONS, str(latest.session)) & (
        editions.c.state == EditionState.PUBLISHED
    )
    public = renditions.c.pdf.in_(select(edition_files.c.file).join(editions).where(is_published))
    earlier = (versions.c.document == latest.document) & (versions.c.number < latest.number)
    # One with a public copy goes: an earlier edition may hold it without its bars.
    uncopied = renditions.c.id.not_in(select(public_copies.c.rendition))
    wanted = select_versions(earlier & public & uncopied & (versions.c.state == State.ISSUED))
    wanted = wanted.order_by(versions.c.number)
    return [
        version
        for version in fetch_all(connection, VersionDetails, wanted)
        if not still_hides(version.remarks)
    ]
