"""The minutes as a file, and the way back from Word. An uploaded file is read but never kept."""

from starlette.responses import Response

from db.engine import write
from hub.auth.audit import AuditAction, record_audit
from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from office.decisions.record.minutes import paper
from office.decisions.record.minutes.access import MinutesContext, get_context, load_minutes
from office.decisions.record.minutes.files import NAME, name_of
from office.decisions.record.minutes.handouts import record_export
from office.decisions.record.minutes.queries import load_settings
from office.decisions.record.minutes.word import MinutesTarget
from office.kit.download import download, make_file
from office.kit.files.content import send_file
from office.kit.rendering import render
from office.papers.paperwork.word import take_upload
from office.text.official.files import MAKERS


def as_file(request: PageRequest) -> Response:
    """Send a submitted paper, or else the paragraphs as they are now, as PDF or DOCX."""
    context, kind = get_context(request), "pdf" if "pdf" in request.query else "docx"
    minutes = load_minutes(request, context)
    if "paper" not in request.query:
        return _download_file(request, context, kind)
    for edition in minutes.course.standing:
        if str(edition.id) == request.query["paper"] and not edition.withheld:
            return send_file(request, getattr(edition, kind), f"{name_of(edition.subject)}.{kind}")
    raise NotFound


def _download_file(request: PageRequest, context: MinutesContext, kind: str) -> Response:
    """Send the current paragraphs as a marked file. That of closed sittings is audited."""
    minutes, customs = (
        context.minutes(request.db),
        load_settings(request.db, context.language),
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
        official = record_export(request.site.office, context.account, official, request.now)
        content = make_file(MAKERS[kind], official)
    return download(request, content, f"{name}.{kind}")


def index(request: PageRequest, refusal: UserError | None = None) -> Response:
    context = get_context(request)
    return render(request, "minutes/word.html", refusal=refusal, held=context.held, visit=context)


def take(request: PageRequest) -> Response:
    context, reason = get_context(request), request.form.get("reason", "")
    target = MinutesTarget(context.account, context.language, context.path, reason)
    try:
        return take_upload(request, target)
    except UserError as error:
        return index(request, error)
