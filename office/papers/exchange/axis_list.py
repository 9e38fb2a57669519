"""Keeps and searches a copy of the axis's list of bodies, which has over 100,000 entries."""

from collections.abc import Collection, Mapping
from contextlib import suppress
from typing import TYPE_CHECKING

from msgspec import Struct
from sqlalchemy import Connection, func, select

from db.engine import chunked, write
from hub.errors import UserError
from hub.meeting.base import SECOND
from office.kit.changes import change
from office.kit.database.records import fetch_all, fetch_one
from office.kit.jobs import Job, JobKind, Outcome, enqueue
from office.kit.tabular.cells import tidy
from office.papers.exchange.edxml.messages import ORGAN_ID
from office.papers.exchange.ends.port import Agency, End
from office.papers.exchange.levels import Relation, add_to_directory, relation_of, web_address
from office.papers.exchange.organs.directory import search_terms, search_text
from office.papers.exchange.organs.tables import organs
from office.papers.exchange.outbox import fault_of, note_link
from office.papers.exchange.tables import LinkState, ListedBody, link, listed
from office.sessions.documents.pipeline.erasure import HUB

if TYPE_CHECKING:
    from office.papers.exchange.ends.folder import FolderEnd

HOUR = 3600 * SECOND
LONGEST_NAME = 200
LONGEST_PHONE = 30
_OURS = organs.alias()
# Matches the listed bodies that the council's directory does not have yet.
NOT_IN_DIRECTORY = listed.c.code.not_in(select(_OURS.c.code).union(select(_OURS.c.former_code)))


class FetchArgs(Struct, frozen=True):
    back: str = ""  # the page that its outcome links to


def search(connection: Connection, query_text: str, limit: int) -> tuple[list[ListedBody], int]:
    """Return the best matches that the directory lacks, and how many match in all."""
    terms = search_terms(query_text)
    matching = [
        *(listed.c.words.contains(term, autoescape=True) for term in terms),
        NOT_IN_DIRECTORY,
    ]
    query = select(listed).where(*matching)
    if terms:
        query = query.order_by(
            listed.c.code != query_text.strip().upper(),
            ~listed.c.words.startswith(terms[0], autoescape=True),
            ~listed.c.words.contains("".join(terms) + " ", autoescape=True),
            func.length(listed.c.name),
        )
    bodies = fetch_all(connection, ListedBody, query.order_by(listed.c.code).limit(limit))
    if len(bodies) < limit:
        return bodies, len(bodies)
    count = select(func.count()).select_from(listed).where(*matching)
    return bodies, connection.execute(count).scalar_one()


def unlisted(job: Job, end: End, codes: Collection[str], *, final: bool) -> set[str]:
    """Return those recipients of a refused document that are not on the axis's list.

    Our copy is refreshed first if it was last checked over an hour ago. It is also refreshed if the
    refusal is `final` and none of several recipients seems to be missing, since all would then go
    without the document.
    """
    with job.office.connect() as connection:
        age = job.now - (connection.scalar(select(link.c.list_checked_at)) or 0)
        missing = _missing(connection, codes)
    last_chance = final and len(codes) > 1 and not missing and age > 0
    if 0 <= age < HOUR and not last_chance:
        return missing
    with write(job.office) as connection:
        note_link(connection, list_checked_at=job.now)
    with suppress(UserError):
        refresh(job, end)
    with job.office.connect() as connection:
        return _missing(connection, codes)


def _missing(connection: Connection, codes: Collection[str]) -> set[str]:
    """Return the codes that our copy of the list lacks, or none if it is not complete yet."""
    if not connection.scalar(select(link.c.listed_at)):  # no copy, or only a part of the first
        return set()
    known = connection.scalars(select(listed.c.code).where(listed.c.code.in_(codes)))
    return set(codes) - set(known)


def schedule_refresh(connection: Connection, now: int) -> None:
    """Queue a refresh once a day, or once an hour until one succeeds."""
    state = fetch_one(connection, LinkState, select(link))
    fresh = 0 <= now - (state.listed_at or 0) < 24 * HOUR
    if not fresh and not 0 <= now - (state.list_scheduled_at or 0) < HOUR:
        note_link(connection, list_scheduled_at=now)
        enqueue(connection, REFRESH)


def follow_folder(job: Job, end: FolderEnd) -> None:
    """Refresh the copy if the folder's list has changed, so that a new commune counts at once."""
    with job.office.connect() as connection:
        known = connection.scalar(select(link.c.list_version))
    if (version := end.list_version()) in ("", known):
        return
    with suppress(UserError):  # the list's page shows the cause
        refresh(job, end)
        with write(job.office) as connection:
            note_link(connection, list_version=version)


def refresh(job: Job, end: End) -> int:
    """Update our copy of the list in short transactions, and return the number of bodies.

    Removals come last, so a search or a crash in between misses nobody.
    """
    with job.office.connect() as connection:
        before = set(connection.scalars(select(listed.c.code)))
    try:
        agencies = _download(end, least=0 if job.owner else len(before) // 2)
    except UserError as error:
        with write(job.office) as connection:
            note_link(connection, list_fault=fault_of(error))
        raise
    done, own = 0, agencies.get(job.settings.exchange_organ_id)
    for codes in chunked(sorted(agencies)):
        job.progress(done, len(agencies))
        _store(job, {code: _columns_of(code, agencies, own) for code in codes})
        done += len(codes)
    for codes in chunked(before - agencies.keys()):
        with write(job.office) as connection:
            job.require_lease(connection)
            connection.execute(listed.delete().where(listed.c.code.in_(codes)))
    with change(job.office, HUB, job.now) as tx:
        add_to_directory(tx)
        note_link(tx.connection, listed_at=job.now, list_fault=None)
    return len(agencies)


def _download(end: End, least: int) -> dict[str, Agency]:
    """Return the axis's bodies by identifier. Refuse a list that has fewer than `least`."""
    agencies = {code: agency for agency in end.agencies() if (code := _valid_code(agency.code))}
    if not agencies:
        raise UserError("exchange.list_empty")
    if len(agencies) < least:
        raise UserError("exchange.list_short")
    return agencies


def _valid_code(raw: str) -> str:
    """Return an identifier in upper case, or "" if it is not valid."""
    code = raw.strip().upper()
    return code if ORGAN_ID.match(code) else ""


def _columns_of(
    code: str, agencies: Mapping[str, Agency], our_agency: Agency | None
) -> dict[str, str]:
    agency = agencies[code]
    parent = agencies.get(_valid_code(agency.pcode))
    name = tidy(agency.name)[:LONGEST_NAME] or code
    superior = tidy(parent.name)[:LONGEST_NAME] if parent else ""
    former_code = _valid_code(agency.former_code)
    relation = relation_of(agency, our_agency)
    return {
        "code": code,
        "relation": relation,
        "portal": web_address(agency.portal) if relation == Relation.COMMUNE else "",
        "name": name,
        "superior": superior,
        "former_code": "" if former_code in agencies else former_code,
        "phone": tidy(agency.mobile)[:LONGEST_PHONE],
        "words": "".join(map(search_text, (name, superior, f"{code} {former_code}"))),
    }


def _store(job: Job, rows: Mapping[str, dict[str, str]]) -> None:
    """Write those of the bodies that differ from what is stored."""
    with job.office.connect() as connection:
        found = connection.execute(select(listed).where(listed.c.code.in_(rows)))
        stored = {row.code: row._asdict() for row in found}
    if changed := {code: row for code, row in rows.items() if row != stored.get(code)}:
        with write(job.office) as connection:
            job.require_lease(connection)
            connection.execute(listed.delete().where(listed.c.code.in_(changed)))
            connection.execute(listed.insert(), list(changed.values()))


def _fetch(job: Job[FetchArgs]) -> Outcome:
    from office.papers.exchange.ends.factory import open_end

    if (end := open_end(job.settings)) is None:
        raise UserError("exchange.not_set_up")
    return Outcome("exchange.list_fetched", {"count": refresh(job, end)}, job.args.back)


def _fetch_quietly(job: Job[FetchArgs]) -> None:
    """Refresh the list on schedule. A failure is only recorded."""
    with suppress(UserError):  # the list's page shows the cause
        _fetch(job)


FETCH = JobKind("exchange.list_fetch", _fetch, args=FetchArgs, attempts=1, quiet=True)
REFRESH = JobKind("exchange.list_refresh", _fetch_quietly, args=FetchArgs, module="exchange")
