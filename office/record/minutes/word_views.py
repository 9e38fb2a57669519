"""The minutes as a file, and the way back from Word. An uploaded file is read but never kept."""

from __future__ import annotations

from typing import TYPE_CHECKING

import msgspec

from db.engine import write
from hub.auth.audit import AuditAction, record_audit
from hub.meeting.base import NotFound, UserError
from office.documents.compare.rules import diff_words
from office.kit.changes import change
from office.kit.download import download, make_file
from office.kit.files.content import send_file
from office.kit.rendering import render
from office.official.files import MAKERS, read_returned
from office.record.minutes import margin_notes, operations, paper, word
from office.record.minutes.access import read, visit
from office.record.minutes.files import NAME, name_of
from office.record.minutes.queries import customs_of

if TYPE_CHECKING:
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from office.record.minutes.access import MinutesContext

MOST_CHANGES = 2000


def as_file(request: PageRequest) -> Response:
    """Hand out a paper that was submitted, or else the lines as they are now."""
    context, kind = visit(request), "pdf" if "pdf" in request.query else "docx"
    minutes = read(request, context)
    if "paper" not in request.query:
        return _download_file(request, context, kind)
    for row in minutes.course.standing:
        if str(row.id) == request.query["paper"] and not row.withheld:
            return send_file(request, getattr(row, kind), f"{name_of(row.subject)}.{kind}")
    raise NotFound


def _download_file(request: PageRequest, context: MinutesContext, kind: str) -> Response:
    with request.site.office.connect() as connection:
        minutes, customs = (
            context.minutes(connection),
            customs_of(connection, context.language),
        )
    official = paper.official_of(minutes, minutes.entries, customs.recipients, request.now)
    official, name = (
        paper.add_page_mark(minutes, official),
        f"{NAME}-{'hop-kin' if context.closed else 'du-thao'}",
    )
    if context.closed:
        with write(request.site.auth.engine) as connection:
            subject = f"session {context.held.number}"
            record_audit(
                connection,
                AuditAction.EXPORTED,
                request.acting_user,
                subject,
                request.now,
                minutes=f"{name}.{kind}",
            )
    if kind == "pdf":
        content = make_file(paper.pdf_with_annexes, official, context.account, context.language)
    else:
        official = word.record_export(request.site.office, context.account, official, request.now)
        content = make_file(MAKERS[kind], official)
    return download(request, content, f"{name}.{kind}")


def index(request: PageRequest) -> Response:
    return _shown(request, visit(request))


def take(request: PageRequest) -> Response:
    """Show what a file would change; the form of that preview then carries the changes itself."""
    context, offered = visit(request), list[word.Proposal]()
    try:
        if "offered" not in request.form:
            return _preview(request, context)
        offered = _offered(request)
        wishes = list(word.selected_changes(offered, set(request.form_lists.get("take", ()))))
        if not wishes:
            raise UserError("minutes.none_ticked")
        with change(request.site.office, request.acting_user, request.now) as tx:
            minutes = context.minutes(tx.connection)
            if request.form.get("layer") != minutes.layer:
                raise UserError("minutes.issued_meanwhile")
            operations.keep(tx, minutes, wishes, request.form.get("reason", ""))
    except UserError as error:
        return _shown(request, context, offered, refusal=error)
    return request.redirect(context.path)


def _offered(request: PageRequest) -> list[word.Proposal]:
    try:
        return msgspec.json.decode(request.form["offered"], type=list[word.Proposal])[:MOST_CHANGES]
    except msgspec.DecodeError:
        raise UserError("doors.form_expired") from None


def _preview(request: PageRequest, context: MinutesContext) -> Response:
    if request.upload is None or not request.upload.content:
        raise UserError("minutes.file_needed")
    returned = read_returned(request.upload.content)
    lines = word.paragraphs_in(returned.blocks, context.language)
    with request.site.office.connect() as connection:
        entries = context.minutes(connection).entries
        changes = word.changes_in(connection, context.account, lines, entries)
    offered, homeless = word.proposals(changes, entries, context.account.secret)
    if len(offered) > MOST_CHANGES:
        raise UserError("minutes.file_long")
    payload = {
        "homeless": homeless,
        "lost": returned.lost,
        "by_text": not any(paragraph.key for paragraph in lines),
    }
    return _shown(request, context, offered, read=True, **payload)


def _shown(
    request: PageRequest,
    context: MinutesContext,
    offered: list[word.Proposal] | None = None,
    **more: object,
) -> Response:
    values: dict[str, object] = {
        "read": False,
        "homeless": 0,
        "lost": [],
        **margin_notes.DRAWING,
        **more,
    }
    values |= {"by_text": more.get("by_text", False)}
    values |= {"offered": offered or [], "carried": msgspec.json.encode(offered).decode()}
    values |= {"ticked": request.form_lists.get("take", []) if "offered" in request.form else None}
    values |= {
        "visit": context,
        "minutes": read(request, context),
        "typed": request.form,
    }
    return render(request, "minutes/word.html", held=context.held, marked=diff_words, **values)
