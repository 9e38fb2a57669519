"""The page on which the summary is read, downloaded and published."""

from io import BytesIO

from sqlalchemy import Connection
from starlette.responses import Response

from hub.errors import NotFound, UserError
from hub.web.requests import PageRequest
from hub.web.users import OPEN_SECONDS
from office.kit.acts import run_idempotent
from office.kit.changes import Change
from office.kit.download import download, make_file
from office.kit.files.content import save_file
from office.kit.rendering import paper_mark
from office.public.consultations import queries
from office.public.consultations.access import PATH, get_consultation, is_organizer
from office.public.consultations.summary import FILE_NAME, Summary, is_published, publish, summarise
from office.public.consultations.views import page
from office.text.official.files import MAKERS


def show(request: PageRequest, refusal: UserError | None = None) -> Response:
    summary = _get_summary(request.db, request)
    filed = queries.summary_of(request.db, summary.consultation)
    current = is_published(request.db, summary)
    values = {
        "consultation": summary.consultation,
        "summary": summary,
        "filed": filed,
        "current": current,
    }
    return page(request, "summary", refusal=refusal, **values)


def as_file(request: PageRequest) -> Response:
    if (kind := request.path["format"]) not in MAKERS:
        raise NotFound
    summary = _get_summary(request.db, request)
    return download(request, _make_file(request, summary, kind), f"{FILE_NAME}.{kind}")


def publish_summary(request: PageRequest) -> Response:
    """Make the summary's files and publish them, if it is still what the organizer has read."""
    if not is_organizer(request):
        raise NotFound
    office, settings = request.site.office, request.site.auth.settings

    def work(tx: Change) -> int:
        current = _get_seen_summary(tx.connection, request)
        if not is_published(tx.connection, current):
            publish(tx, current, **files)
        return current.consultation.id

    try:
        with office.connect() as connection:
            summary = _get_seen_summary(connection, request)
        files = {
            kind: save_file(
                office, settings, BytesIO(_make_file(request, summary, kind)), request.now
            )
            for kind in MAKERS
        }
        return request.redirect(f"{PATH}/{run_idempotent(request, work)}/summary")
    except UserError as error:
        return show(request, error)


def _get_summary(connection: Connection, request: PageRequest) -> Summary:
    """Return the summary as it would read now. Raise NotFound for an unpublished consultation."""
    consultation = get_consultation(connection, request)
    if consultation.published_at is None:
        raise NotFound
    return summarise(connection, request.site.auth.settings, consultation)


def _get_seen_summary(connection: Connection, request: PageRequest) -> Summary:
    """Return the summary if it can be published and is the one that the clerk has read."""
    summary = _get_summary(connection, request)
    if obstacle := summary.obstacle(request.today):
        raise obstacle
    if request.form.get("seen") != summary.fingerprint:
        raise UserError("changed_meanwhile")
    return summary


def _make_file(request: PageRequest, summary: Summary, kind: str) -> bytes:
    meeting = request.site.sessions.meeting(summary.consultation.session, OPEN_SECONDS)
    paper = summary.paper(meeting.session.council, paper_mark(meeting, "vi"), request.now)
    return make_file(MAKERS[kind], paper)
