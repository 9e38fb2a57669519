"""Checks the stored versions of drafts against the library."""

from collections.abc import Sequence
from datetime import date, timedelta

from sqlalchemy import ColumnElement, Connection, select

from hub.web.requests import PageRequest
from office.decisions.library.draft_check.check import check_text
from office.decisions.library.draft_check.lookup import Library
from office.decisions.library.draft_check.report import Entry, Report, Reporter
from office.decisions.library.search.access import findable_passages, may_search
from office.decisions.record.resolutions.effect import NUMBERED
from office.decisions.record.resolutions.store import KEPT
from office.decisions.record.resolutions.tables import texts
from office.decisions.record.resolutions.text.extraction import read_pages
from office.decisions.record.resolutions.text.fragments import Fragment
from office.kit.database.records import fetch_all
from office.papers.outgoing.tables import outgoing
from office.sessions.documents.access import select_versions
from office.sessions.documents.tables import VersionDetails, pages, versions

MAX_PAGES = 100


def check_versions(
    request: PageRequest, connection: Connection, drafts: Sequence[VersionDetails], language: str
) -> list[Report]:
    """Return a report for each version, as of today or the day before its issue."""
    libraries: dict[date, Library] = {}
    reports = []
    for version in drafts:
        # An adopted draft would otherwise be warned of its own repeals.
        siblings = select(versions.c.id).filter_by(document=version.document)
        issued = issued_on(connection, texts.c.version.in_(siblings))
        day = issued - timedelta(days=1) if issued else request.today
        if day not in libraries:
            libraries[day] = Library(connection, day, findable_passages(request))
        reports.append(_check_version(connection, libraries[day], version, language))
    return reports


def _check_version(
    connection: Connection, library: Library, version: VersionDetails, language: str
) -> Report:
    query = select(pages.c.paragraphs).filter_by(rendition=version.rendition)
    query = query.where(pages.c.text.is_not(None)).order_by(pages.c.number).limit(MAX_PAGES)
    stored = connection.scalars(query).all()
    reporter = Reporter(language, library)
    if version.rendition_state != "ready" or not any(stored):
        return reporter.without_text()
    paragraphs = [Fragment("", block).text for block in read_pages(stored)]
    is_whole = len(stored) == version.pages
    return reporter.report(check_text(library, paragraphs, title=version.title, is_whole=is_whole))


def issued_on(connection: Connection, condition: ColumnElement[bool]) -> date | None:
    """Return the day of issue of the numbered resolution that meets a condition, if any."""
    query = select(outgoing.c.day).select_from(KEPT).where(NUMBERED, condition)
    day: date | None = connection.scalar(query)
    return day


def warnings_on(
    request: PageRequest, connection: Connection, version: int, language: str
) -> list[Entry]:
    """Return the library's warnings about a draft. The caller checks that it may be read."""
    if not may_search(request):
        return []
    drafts = fetch_all(connection, VersionDetails, select_versions(versions.c.id == version))
    (report,) = check_versions(request, connection, drafts, language)
    return next((group.entries for group in report.groups if group.name == "warnings"), [])
