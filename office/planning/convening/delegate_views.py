"""A delegate reads the notice, takes its files and replies."""

from typing import Any

from msgspec.structs import replace
from starlette.responses import Response

from hub.errors import NotFound, UserError
from hub.meeting.kinds import Stage
from hub.web.requests import PageRequest
from office.kit.download import download, make_file
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.shortcuts import or_404
from office.planning.convening import mail, queries
from office.planning.convening.answer_views import save_reply
from office.planning.convening.paper import FILE_NAME, docx_arguments, notice_docx
from office.planning.convening.queries import SentNotice
from office.planning.convening.signed import SIGNED_NAME, signed_file
from office.planning.convening.tables import issues
from office.planning.convening.views import notice_context
from office.sessions.documents.access import reader_of
from office.sessions.documents.redaction.outbound import send_outbound


def index(request: PageRequest) -> Response:
    """Redirect to the delegate's only current notice, or else to their home page."""
    results = current_for(request)
    return request.redirect(results[0].path if len(results) == 1 else "/my")


def notice(request: PageRequest, error: UserError | None = None) -> Response:
    issue = _get_user_issue(request)
    documents = queries.documents_for(request.db, reader_of(request), issue.session)
    reply = queries.replies_to(request.db, issue).get(request.session.person)
    is_signed = signed_file(request.db, issue) is not None
    values: dict[str, Any] = notice_context(request, issue.summons, documents) | {
        "issue": issue,
        "reply": reply,
        "is_signed": is_signed,
    }
    values |= {"over": issue.summons.last_day < request.today, "typed": request.form.get("reason")}
    values |= {"excusing": error or "absent" in request.query, "begun": has_begun(request, issue)}
    return render(request, "convening/own.html", refusal=error, **values)


def answer(request: PageRequest) -> Response:
    issue = _get_user_issue(request)
    try:
        save_reply(request, issue.session, request.session.person, issue.summons.events)
    except UserError as error:
        return notice(request, error)
    return request.redirect(issue.path)


def as_file(request: PageRequest) -> Response:
    issue = _get_user_issue(request)
    documents = queries.documents_for(request.db, reader_of(request), issue.session)
    to, settings = issue.delegate(request.session.person), request.site.auth.settings
    result = make_file(notice_docx, *docx_arguments(settings, issue.summons, to, documents))
    return download(request, result, FILE_NAME)


def signed(request: PageRequest) -> Response:
    digest = or_404(signed_file(request.db, _get_user_issue(request)))
    return send_outbound(request, digest, SIGNED_NAME, inline=True)


def calendar(request: PageRequest) -> Response:
    issue = _get_user_issue(request)
    return download(
        request, mail.calendar_of(request.site.auth.settings, issue), mail.CALENDAR_NAME
    )


def current_for(request: PageRequest) -> list[SentNotice]:
    """Return the notices that were sent to the user, for sessions that are not over."""
    results = queries.issues_where(request.db, issues.c.last_day >= request.today)
    return [issue for issue in results if issue.delegate(request.session.person)]


def has_begun(request: PageRequest, issue: SentNotice) -> bool:
    """Return whether a notice's session has opened. From then on, check-in replaces replies."""
    outline = request.site.sessions.outlines().get(issue.session)
    return outline is not None and outline.session.stage is not Stage.PLANNED


def _get_user_issue(request: PageRequest) -> SentNotice:
    """Return the notice of the session in the path, or raise NotFound if the user got none.

    An item that is being taken in a closed sitting is masked.
    """
    issue = queries.issue_of(request.db, parse_id(request.path["session"]))
    if issue is None or issue.delegate(request.session.person) is None:
        raise NotFound
    closed = reader_of(request).closed_in(issue.session).on_paper
    return replace(issue, summons=issue.summons.masked(closed))
