"""Shows the check wherever a draft is read. Nothing is stored, so nothing goes stale.

A loader returns None if there is nothing to show.
"""

from sqlalchemy import ColumnElement
from starlette.responses import Response

from hub.catalogue import LANGUAGES, text
from hub.web.requests import PageRequest
from office.decisions.library.draft_check.check import check_text
from office.decisions.library.draft_check.lookup import Library
from office.decisions.library.draft_check.report import Report, Reporter
from office.decisions.library.draft_check.versions import check_versions, issued_on
from office.decisions.library.search.access import findable_passages, may_search
from office.decisions.record.resolutions.access import visit
from office.decisions.record.resolutions.tables import resolutions
from office.kit.database.records import fetch_all
from office.kit.responses import json_errors, json_response
from office.kit.subjects import Subject
from office.sessions.documents.access import (
    findable,
    readable_in_meeting,
    reader_of,
    select_versions,
    version_for,
)
from office.sessions.documents.appraised import appraised_items, listed_in
from office.sessions.documents.rules import Kind
from office.sessions.documents.tables import VersionDetails, documents, versions

IS_DRAFT = documents.c.kind == Kind.DRAFT_RESOLUTION

TitledReports = list[tuple[str, Report]]


@json_errors
def for_tablet(request: PageRequest) -> Response:
    wanted = request.query.get("language", "")
    language = wanted if wanted in LANGUAGES else request.user.language
    allowed = findable(reader_of(request)) & IS_DRAFT
    with request.site.office.connect() as connection:
        version = version_for(connection, request.path["version"], allowed)
        if not may_search(request):
            return json_response(Report(text(language, "draft_check.no_access"), ""))
        return json_response(check_versions(request, connection, [version], language)[0])


def for_version(request: PageRequest, subject: str) -> TitledReports | None:
    """Check the version that a document's page shows, if it is a draft resolution."""
    wanted = versions.c.id == Subject.parse(subject).id
    reports = _check_newest(request, findable(reader_of(request)) & wanted)
    return [("", report) for _, report in reports] or None


def for_meeting(request: PageRequest, subject: str) -> TitledReports | None:
    """Check a body's own drafts, and the council's drafts that it appraises."""
    session = Subject.parse(subject).id
    listed = listed_in(session, appraised_items(request.db, session))
    return _check_newest(request, readable_in_meeting(reader_of(request)) & listed) or None


def for_resolution(request: PageRequest, subject: str) -> TitledReports | None:
    """Check the text that will be signed, with the amendments that the council adopted."""
    is_in_session = "item" in request.path  # the library's page has the same slot
    if not (is_in_session and may_search(request)):
        return None
    resolution = visit(request).requested(request)
    with request.site.office.connect() as connection:
        if not (resolution.row and resolution.draft):
            return None
        if issued_on(connection, resolutions.c.id == resolution.row.id):
            return None
        library = Library(connection, request.today, findable_passages(request))
        paragraphs = [fragment.text for fragment in resolution.fragments]
        findings = check_text(library, paragraphs, title=resolution.title)
        return [("", Reporter(request.user.language, library).report(findings))]


def _check_newest(request: PageRequest, condition: ColumnElement[bool]) -> TitledReports:
    """Check the newest version of each draft that meets a condition."""
    if not may_search(request):
        return []
    query = select_versions(condition & IS_DRAFT).order_by(versions.c.id)
    with request.site.office.connect() as connection:
        found = fetch_all(connection, VersionDetails, query)
        newest = list({version.document: version for version in found}.values())
        reports = check_versions(request, connection, newest, request.user.language)
    return [(version.title, report) for version, report in zip(newest, reports, strict=True)]
