"""The intake's page with its views, and what it shows of a file that is not filed yet."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any
from urllib.parse import urlencode

from sqlalchemy import select
from starlette.responses import Response

from db.engine import write
from hub.catalogue import text
from hub.errors import NotFound, UserError
from office.documents.access import findable, reader_of, select_versions
from office.documents.intake import upload_views
from office.documents.intake.agenda import points_of
from office.documents.intake.archives import JUNK
from office.documents.intake.auto_file import enqueue_sorting, needs_sorting
from office.documents.intake.queue import (
    TROUBLE,
    arriving_uploads,
    count_by_stage,
    in_stage,
    intake_path,
    of,
    retained_renditions,
    select_arrivals,
    why_of,
)
from office.documents.intake.review import review_of
from office.documents.intake.tables import Stage, arrivals
from office.documents.pipeline import FINAL_KEYS, PASSWORD_KEYS, missing_parts, unread_scans
from office.documents.pipeline.queue import pages_read
from office.documents.rules import opening_day
from office.documents.tables import documents, pages, versions
from office.kit.download import download
from office.kit.files.content import read_stored_file, send_file
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.sessions import next_session
from office.kit.today import Todo
from office.session.access import SessionContext, get_session

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from sqlalchemy import Connection

    from hub.web.requests import PageRequest
    from office.documents.intake.queue import Arrival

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
    """Answer with the view that a query names."""
    with request.site.office.connect() as connection:
        values = _frame(connection, request, context, query)
        view = values["view"]
        listed = select_arrivals(in_stage(context.number, *VIEWS[view])).limit(MOST_ROWS)
        rows = connection.execute(listed).all()
        values |= _details(connection, request, context, view, _current(rows, query))
        unattended = needs_sorting(connection)
    if unattended:  # somebody has resumed a rendition from the list of jobs
        with write(request.site.office) as connection:
            enqueue_sorting(connection)
    asks = query.get("ask", "")
    return render(
        request, "intake/front.html", status, **values, rows=rows, refusal=error, asks=asks
    )


def _pile(connection: Connection, request: PageRequest, session: int, view: str) -> dict[str, Any]:
    stages = count_by_stage(connection, session)
    stalled = upload_views.stalled(connection, request, session)
    arriving = arriving_uploads(connection, session)
    counts = {name: sum(stages[stage] for stage in own) for name, own in VIEWS.items()}
    counts["failed"] += len(stalled)
    counts["reading"] += len(arriving)
    if view not in VIEWS:
        view = next((name for name in VIEWS if counts[name]), "review")
    newest = select_arrivals(of(session)).order_by(None).order_by(arrivals.c.id.desc()).limit(1)
    return {
        "view": view,
        "counts": counts,
        "stalled": stalled,
        "arriving": arriving,
        "latest": connection.execute(newest).first(),
    }


def _frame(
    connection: Connection, request: PageRequest, context: SessionContext, query: Mapping[str, str]
) -> dict[str, Any]:
    path, revised = intake_path(context.number), parse_id(query.get("document", ""))
    return _pile(connection, request, context.number, query.get("view", "")) | {
        "held": context,
        "path": path,
        "back": f"{path}?{urlencode(query)}",
        "hints": urlencode({name: query[name] for name in ("item", "document") if query.get(name)}),
        "junk": JUNK,
        "missing": missing_parts(),
        "unread": len(unread_scans(connection, retained_renditions(context.number))),
        "why_of": why_of,
        "points": {point.id: point for point in points_of(context.meeting)},
        "for_item": query.get("item", ""),
        "for_document": upload_views.document_in(connection, request, context.number, revised),
    }


def _current(rows: Sequence[Arrival], query: Mapping[str, str]) -> Arrival | None:
    wanted, revised = parse_id(query.get("file", "")), parse_id(query.get("document", ""))
    onward = (row for row in rows if row.id >= wanted and (row.document == revised or not revised))
    return next(onward, rows[0] if rows else None)


def _details(
    connection: Connection,
    request: PageRequest,
    context: SessionContext,
    view: str,
    current: Arrival | None,
) -> dict[str, object]:
    if view == "review" and current:
        return review_of(connection, request, context, current)
    if view == "reading":
        reading = select(
            select_arrivals(in_stage(context.number, Stage.READING)).subquery().c.rendition
        )
        return {"made": pages_read(connection, reading)}
    if view == "filed":
        own = select_versions(
            findable(reader_of(request)) & (documents.c.session == context.number)
        )
        return {
            "filed": {row.rendition: row for row in connection.execute(own.order_by(versions.c.id))}
        }
    return {"password_keys": PASSWORD_KEYS, "final_keys": FINAL_KEYS}


def get_arrival(
    connection: Connection, request: PageRequest, context: SessionContext, *stages: Stage
) -> Arrival:
    """Return the file in the address, if it is this session's and in one of these stages."""
    wanted = in_stage(context.number, *stages) & (arrivals.c.id == parse_id(request.path["file"]))
    if file := connection.execute(select_arrivals(wanted)).first():
        return file
    raise NotFound


def picture(request: PageRequest) -> Response:
    """Answer with the first page of a file that waits; once filed, the shelf's rules apply."""
    context = get_session(request)
    with request.site.office.connect() as connection:
        own = {
            "rendition": get_arrival(connection, request, context, Stage.REVIEW).rendition,
            "number": 1,
        }
        digest = connection.scalar(select(pages.c.picture).filter_by(**own))
    return Response(
        read_stored_file(request.site.auth.settings, digest or "none"), media_type="image/webp"
    )


def pdf(request: PageRequest) -> Response:
    context = get_session(request)
    with request.site.office.connect() as connection:
        file = get_arrival(connection, request, context, Stage.REVIEW)
    return send_file(
        request, file.pdf, f"{file.name.rpartition('.')[0] or file.name}.pdf", inline=True
    )


def failures(request: PageRequest) -> Response:
    """Answer with the failures as plain text, to be sent to whoever sent the files."""
    context, language = get_session(request), request.user.language
    with request.site.office.connect() as connection:
        rows = connection.execute(select_arrivals(in_stage(context.number, *TROUBLE))).all()
    lines = (_failure(language, row) for row in rows)
    name = text(language, "intake.failures_name")
    return download(request, "".join(lines).encode("utf-8-sig"), f"{name}.txt")


def _failure(language: str, file: Arrival) -> str:
    name, reason = file.name or text(language, "intake.erased"), why_of(file)
    return f"{name}: {text(language, reason.key, **reason.values)}\r\n"


def waiting(request: PageRequest) -> int:
    """Return how many files wait for a person in the session that is looked at."""
    session = parse_id(request.path.get("session", "")) or next_session(request) or 0
    return sum(_waiting(request, session))


def today(request: PageRequest) -> Iterator[Todo]:
    """Yield one line for all that waits in the current session."""
    session, language = next_session(request) or 0, request.user.language
    review, failed = _waiting(request, session)
    failures = text(language, "intake.today_failed", count=failed) if failed else ""
    if review or failed:
        yield Todo(
            title=text(language, "intake.today_review", count=review) if review else failures,
            detail=failures if review else "",
            path=intake_path(session),
            act=text(language, "intake.today_act"),
            due=opening_day(request.site.sessions.schedule().outlines[session].session),
        )


def _waiting(request: PageRequest, session: int) -> tuple[int, int]:
    with request.site.office.connect() as connection:
        stages = count_by_stage(connection, session)
    return stages[Stage.REVIEW], sum(stages[stage] for stage in TROUBLE)
