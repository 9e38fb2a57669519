"""The intake page, which lists the files that were uploaded for a session."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any
from urllib.parse import urlencode

from sqlalchemy import select
from starlette.responses import Response

from db.engine import write
from hub.catalogue import text
from hub.errors import NotFound, UserError
from hub.meeting.base import HUB_ACTOR
from hub.web.requests import PageRequest
from office.kit.database.records import fetch_all, fetch_first
from office.kit.download import download
from office.kit.files.content import read_stored_file, send_file
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.sessions import next_session
from office.kit.today import Todo
from office.sessions.documents.access import findable, reader_of, select_versions
from office.sessions.documents.intake import upload_views
from office.sessions.documents.intake.agenda import points_of
from office.sessions.documents.intake.archives import JUNK
from office.sessions.documents.intake.auto_file import needs_sorting, queue_sorting_if_needed
from office.sessions.documents.intake.queue import (
    TROUBLE,
    IntakeDetails,
    arriving_uploads,
    count_by_stage,
    find_file,
    in_stage,
    intake_path,
    list_files,
    of_session,
    retained_renditions,
    select_files,
    why_of,
)
from office.sessions.documents.intake.review import review_of
from office.sessions.documents.intake.tables import Stage, intake_files
from office.sessions.documents.pipeline import (
    FINAL_KEYS,
    PASSWORD_KEYS,
    missing_parts,
    unread_scans,
)
from office.sessions.documents.pipeline.holding import held_path
from office.sessions.documents.pipeline.queue import pages_read
from office.sessions.documents.rules import opening_day
from office.sessions.documents.tables import VersionDetails, documents, pages, versions
from office.sessions.session.access import SessionContext, get_session, known_session

# The first that has any files opens by itself.
VIEWS = {
    "review": (Stage.REVIEW,),
    "reading": (Stage.READING,),
    "failed": TROUBLE,
    "filed": (Stage.FILED,),
    "aside": (Stage.ASIDE, Stage.COPY),
}
MOST_ROWS = 500


def index(request: PageRequest) -> Response:
    return render_view(request, get_session(request), request.query)


def render_view(
    request: PageRequest,
    context: SessionContext,
    query: Mapping[str, str],
    error: UserError | None = None,
    status: int = 200,
) -> Response:
    """Render the page with the tab and the file that `query` names, and any `error`."""
    values = _shared_values(request, context, query)
    view = values["view"]
    listed = select_files(in_stage(context.number, *VIEWS[view])).limit(MOST_ROWS)
    files = fetch_all(request.db, IntakeDetails, listed)
    values |= _details(request, context, view, _current(files, query))
    unattended = needs_sorting(request.db)
    if unattended:  # somebody has resumed a rendition from the list of jobs
        with write(request.site.office) as connection:
            queue_sorting_if_needed(connection)
    asks = query.get("ask", "")
    return render(
        request, "intake/front.html", status, **values, rows=files, refusal=error, asks=asks
    )


def _overview(request: PageRequest, session: int, view: str) -> dict[str, Any]:
    stages = count_by_stage(request.db, session)
    stalled = upload_views.stalled(request, session)
    arriving = arriving_uploads(request.db, session)
    counts = {name: sum(stages[stage] for stage in in_view) for name, in_view in VIEWS.items()}
    counts["failed"] += len(stalled)
    counts["reading"] += len(arriving)
    if view not in VIEWS:
        view = next((name for name in VIEWS if counts[name]), "review")
    newest = (
        select_files(of_session(session)).order_by(None).order_by(intake_files.c.id.desc()).limit(1)
    )
    return {
        "view": view,
        "counts": counts,
        "stalled": stalled,
        "arriving": arriving,
        "latest": fetch_first(request.db, IntakeDetails, newest),
    }


def _shared_values(
    request: PageRequest, context: SessionContext, query: Mapping[str, str]
) -> dict[str, Any]:
    path, revised = intake_path(context.number), parse_id(query.get("document", ""))
    return _overview(request, context.number, query.get("view", "")) | {
        "held": context,
        "path": path,
        "back": f"{path}?{urlencode(query)}",
        "hints": urlencode({name: query[name] for name in ("item", "document") if query.get(name)}),
        "junk": JUNK,
        "missing": missing_parts(),
        "unread": len(unread_scans(request.db, retained_renditions(context.number))),
        "why_of": why_of,
        "points": {point.id: point for point in points_of(known_session(request, context).meeting)},
        "for_item": query.get("item", ""),
        "for_document": upload_views.document_in(request, context.number, revised),
    }


def _current(files: Sequence[IntakeDetails], query: Mapping[str, str]) -> IntakeDetails | None:
    wanted, revised = parse_id(query.get("file", "")), parse_id(query.get("document", ""))
    onward = (
        file for file in files if file.id >= wanted and (file.document == revised or not revised)
    )
    return next(onward, files[0] if files else None)


def _details(
    request: PageRequest,
    context: SessionContext,
    view: str,
    current: IntakeDetails | None,
) -> dict[str, object]:
    if view == "review" and current:
        return review_of(request, context, current)
    if view == "reading":
        reading = select(
            select_files(in_stage(context.number, Stage.READING)).subquery().c.rendition
        )
        return {"made": pages_read(request.db, reading)}
    if view == "filed":
        visible = findable(reader_of(request)) & (documents.c.session == context.number)
        query = select_versions(visible).order_by(versions.c.id)
        filed = fetch_all(request.db, VersionDetails, query)
        return {"filed": {version.rendition: version for version in filed}}
    held = {"held_path": held_path, "deciders": (request.session.person, HUB_ACTOR)}
    return {"password_keys": PASSWORD_KEYS, "final_keys": FINAL_KEYS, **held}


def get_file(request: PageRequest, context: SessionContext, *stages: Stage) -> IntakeDetails:
    wanted = in_stage(context.number, *stages) & (
        intake_files.c.id == parse_id(request.path["file"])
    )
    if file := find_file(request.db, wanted):
        return file
    raise NotFound


def picture(request: PageRequest) -> Response:
    """Respond with the first page of a file in review.

    Once it is filed, `access` decides instead.
    """
    context = get_session(request)
    file = get_file(request, context, Stage.REVIEW)
    first_page = select(pages.c.picture).filter_by(rendition=file.rendition, number=1)
    digest = request.db.scalar(first_page)
    return Response(
        read_stored_file(request.site.auth.settings, digest or "none"), media_type="image/webp"
    )


def pdf(request: PageRequest) -> Response:
    context = get_session(request)
    file = get_file(request, context, Stage.REVIEW)
    assert file.pdf is not None  # a file reaches review only with a ready rendition
    return send_file(
        request, file.pdf, f"{file.name.rpartition('.')[0] or file.name}.pdf", inline=True
    )


def failures(request: PageRequest) -> Response:
    """Answer with the failures as plain text, to be sent to whoever sent the files."""
    context, language = get_session(request), request.user.language
    files = list_files(request.db, in_stage(context.number, *TROUBLE))
    lines = (_failure_line(language, file) for file in files)
    name = text(language, "intake.failures_name")
    return download(request, "".join(lines).encode("utf-8-sig"), f"{name}.txt")


def _failure_line(language: str, file: IntakeDetails) -> str:
    name, reason = file.name or text(language, "intake.erased"), why_of(file)
    return f"{name}: {text(language, reason.key, **reason.values)}\r\n"


def waiting(request: PageRequest) -> int:
    session = parse_id(request.path.get("session", "")) or next_session(request) or 0
    return sum(_count_waiting(request, session))


def today(request: PageRequest) -> Iterator[Todo]:
    session, language = next_session(request) or 0, request.user.language
    review, failed = _count_waiting(request, session)
    failures = text(language, "intake.today_failed", count=failed) if failed else ""
    if review or failed:
        yield Todo(
            title=text(language, "intake.today_review", count=review) if review else failures,
            detail=failures if review else "",
            path=intake_path(session),
            act=text(language, "intake.today_act"),
            due=opening_day(request.site.sessions.schedule().outlines[session].session),
        )


def _count_waiting(request: PageRequest, session: int) -> tuple[int, int]:
    stages = count_by_stage(request.db, session)
    return stages[Stage.REVIEW], sum(stages[stage] for stage in TROUBLE)
