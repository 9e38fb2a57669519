"""When and where delegates can be met."""

from collections.abc import Iterable

from starlette.responses import Response

from hub.web.download import file_response
from office.kit.shortcuts import truthy_or_404
from office.kit.tabular.words import normalize_text
from office.public.publishing.meetings import public
from office.public.publishing.meetings.public import Meeting
from office.public.publishing.sessions.public import Delegate
from office.public.publishing.updates import attends
from portal.council.paging import Paged
from portal.feeds import calendars
from portal.kit.requests import PortalRequest
from portal.kit.spelling import matches_name
from portal.opendata.published import PublicData
from portal.sessions.context import render_with_helpers, requested_version
from portal.sessions.delegate_search import LONGEST


def upcoming_meetings(request: PortalRequest) -> list[Meeting]:
    return public.meetings_not_over(request.db, request.now)


def attended_by(delegate: Delegate, meetings: Iterable[Meeting]) -> list[Meeting]:
    """Return the meetings that a delegate attends. A former delegate has none."""
    return [meeting for meeting in meetings if delegate.in_office and attends(delegate, meeting)]


def index(request: PortalRequest) -> Response:
    raw_value = request.query.get("place", "").strip()[:LONGEST]
    meant = public.communes_meant(request.db, raw_value, request.today)
    rows = [
        meeting
        for meeting in upcoming_meetings(request)
        if meeting.place in meant
        or any(
            matches_name(normalize_text(raw_value), text)
            for text in (meeting.place, meeting.venue, *meeting.hosts.split(","))
        )
    ]
    return render_with_helpers(
        request, "delegates/meetings.html", paged=Paged(request, rows), typed=raw_value
    )


def show(request: PortalRequest) -> Response:
    meeting, newest = _get_meeting(request, requested_version(request)), _get_meeting(request)
    return render_with_helpers(
        request, "delegates/meeting.html", meeting=meeting, newest=newest.version
    )


def calendar(request: PortalRequest) -> Response:
    meeting = _get_meeting(request)
    return as_file(request, [meeting], meeting.title)


def as_file(request: PortalRequest, meetings: Iterable[Meeting], name: str) -> Response:
    content = calendars.meetings(PublicData(request, request.db), name, meetings)
    return file_response(content, f"{name}.ics")


def _get_meeting(request: PortalRequest, version: int = 0) -> Meeting:
    return truthy_or_404(public.meeting(request.db, request.path["key"], request.now, version))
