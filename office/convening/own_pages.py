"""A delegate reads the notice, takes its files and replies."""

from __future__ import annotations

from typing import TYPE_CHECKING

from msgspec.structs import replace

from hub.meeting.base import Refused
from hub.meeting.kinds import Stage
from office.convening import records, sending
from office.convening.answers import keep_reply
from office.convening.pages import shown
from office.convening.paper import FILE_NAME, ingredients, notice_docx
from office.convening.tables import issues
from office.documents.access import reader_of
from office.kit.download import download, make_file
from office.kit.rendering import show
from office.kit.written import id_in

if TYPE_CHECKING:
    from sqlalchemy import Connection
    from starlette.responses import Response

    from hub.web.asking import Ask
    from office.convening.records import Issue


def every(ask: Ask) -> Response:
    """List the notices of sessions that are not over; a single one is shown at once."""
    with ask.site.office.connect() as connection:
        found = current_for(connection, ask)
    if len(found) == 1:
        return ask.go(found[0].path)
    return show(ask, "convening/own_list.html", issues=found)


def notice(ask: Ask, refusal: Refused | None = None) -> Response:
    with ask.site.office.connect() as connection:
        issue = _own(connection, ask)
        papers = records.papers_for(connection, reader_of(ask), issue.session)
        reply = records.replies_of(connection, issue.session).get(ask.session.person)
    values = shown(ask, issue.summons, papers) | {"issue": issue, "reply": reply}
    values |= {"over": issue.summons.last_day < ask.today, "typed": ask.form.get("reason")}
    values |= {"excusing": refusal or "absent" in ask.query, "begun": has_begun(ask, issue)}
    return show(ask, "convening/own.html", 400 if refusal else 200, refusal=refusal, **values)


def answer(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        issue = _own(connection, ask)
    try:
        keep_reply(ask, issue.session, ask.session.person)
    except Refused as refusal:
        return notice(ask, refusal)
    return ask.go(issue.path)


def as_file(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        issue = _own(connection, ask)
        papers = records.papers_for(connection, reader_of(ask), issue.session)
    to, settings = issue.delegate(ask.session.person), ask.site.doors.settings
    made = make_file(notice_docx, *ingredients(settings, issue.summons, to, papers))
    return download(ask, made, FILE_NAME)


def calendar(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        issue = _own(connection, ask)
    return download(ask, sending.calendar_of(ask.site.doors.settings, issue), sending.CALENDAR_NAME)


def current_for(connection: Connection, ask: Ask) -> list[Issue]:
    found = records.issues_where(connection, issues.c.last_day >= ask.today)
    return [one for one in found if one.delegate(ask.session.person)]


def has_begun(ask: Ask, issue: Issue) -> bool:
    """Say whether its session has opened: from then on the hall's check-in says who has come."""
    outline = ask.site.sessions.outlines().get(issue.session)
    return outline is not None and outline.session.stage is not Stage.PLANNED


def _own(connection: Connection, ask: Ask) -> Issue:
    issue = records.issue_of(connection, id_in(ask.path["session"]))
    if issue is None or issue.delegate(ask.session.person) is None:
        raise Refused("doors.no_page")
    reader = reader_of(ask)
    closed = {reader.closed_item} if reader.session == issue.session else set()
    return replace(issue, summons=issue.summons.masked(closed))
