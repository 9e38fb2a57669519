"""The intake's page with its views, and what it shows of a file that is not filed yet."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any
from urllib.parse import urlencode

from sqlalchemy import func, select
from starlette.responses import Response

from db.engine import write
from hub.catalogue import text
from hub.meeting.base import Refused
from office.documents.access import findable, reader_of, shelved
from office.documents.intake import uploading
from office.documents.intake.agenda import points_of
from office.documents.intake.archives import JUNK
from office.documents.intake.pile import (
    TROUBLE,
    counted,
    in_stage,
    kept_renditions,
    of,
    piled,
    why_of,
)
from office.documents.intake.review import review_of
from office.documents.intake.sorting import keep_sorting, needs_sorting
from office.documents.intake.tables import Stage, arrivals
from office.documents.intake.uploading import intake_path
from office.documents.pipeline import FINAL_KEYS, PASSWORD_KEYS, missing_parts, unread_scans
from office.documents.tables import documents, pages, versions
from office.kit.download import download
from office.kit.files.content import read_kept, send_file
from office.kit.rendering import show
from office.kit.today import Todo
from office.kit.written import id_in
from office.session.visiting import Held, held

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from sqlalchemy import Connection

    from hub.web.asking import Ask
    from office.documents.intake.pile import Arrival

# The first that has any files opens by itself.
VIEWS = {
    "review": (Stage.REVIEW,),
    "reading": (Stage.READING,),
    "failed": TROUBLE,
    "filed": (Stage.FILED,),
    "aside": (Stage.ASIDE, Stage.COPY),
}
MOST_ROWS = 500


def front(ask: Ask) -> Response:
    return shown(ask, held(ask), ask.query)


def shown(
    ask: Ask,
    found: Held,
    query: Mapping[str, str],
    refusal: Refused | None = None,
    status: int = 200,
) -> Response:
    """Answer with the view that a query names."""
    with ask.site.office.connect() as connection:
        values = _frame(connection, ask, found, query)
        view = values["view"]
        listed = piled(in_stage(found.number, *VIEWS[view])).limit(MOST_ROWS)
        rows = connection.execute(listed).all()
        values |= _details(connection, ask, found, view, _current(rows, query))
        unattended = needs_sorting(connection)
    if unattended:  # somebody has resumed a rendition from the list of jobs
        with write(ask.site.office) as connection:
            keep_sorting(connection)
    asks = query.get("ask", "")
    return show(ask, "intake/front.html", status, **values, rows=rows, refusal=refusal, asks=asks)


def _pile(connection: Connection, ask: Ask, session: int, view: str) -> dict[str, Any]:
    stages = counted(connection, session)
    stalled = uploading.stalled(connection, ask, session)
    arriving = uploading.arriving(connection, session)
    counts = {name: sum(stages[stage] for stage in own) for name, own in VIEWS.items()}
    counts["failed"] += len(stalled)
    counts["reading"] += len(arriving)
    if view not in VIEWS:
        view = next((name for name in VIEWS if counts[name]), "review")
    newest = piled(of(session)).order_by(None).order_by(arrivals.c.id.desc()).limit(1)
    return {
        "view": view,
        "counts": counts,
        "stalled": stalled,
        "arriving": arriving,
        "latest": connection.execute(newest).first(),
    }


def _frame(
    connection: Connection, ask: Ask, found: Held, query: Mapping[str, str]
) -> dict[str, Any]:
    path, revised = intake_path(found.number), id_in(query.get("document", ""))
    return _pile(connection, ask, found.number, query.get("view", "")) | {
        "held": found,
        "path": path,
        "back": f"{path}?{urlencode(query)}",
        "hints": urlencode({name: query[name] for name in ("item", "document") if query.get(name)}),
        "junk": JUNK,
        "missing": missing_parts(),
        "unread": len(unread_scans(connection, kept_renditions(found.number))),
        "why_of": why_of,
        "points": {point.id: point for point in points_of(found.meeting)},
        "for_item": query.get("item", ""),
        "for_document": uploading.document_in(connection, ask, found.number, revised),
    }


def _current(rows: Sequence[Arrival], query: Mapping[str, str]) -> Arrival | None:
    wanted, revised = id_in(query.get("file", "")), id_in(query.get("document", ""))
    onward = (row for row in rows if row.id >= wanted and (row.document == revised or not revised))
    return next(onward, rows[0] if rows else None)


def _details(
    connection: Connection, ask: Ask, found: Held, view: str, current: Arrival | None
) -> dict[str, object]:
    if view == "review" and current:
        return review_of(connection, ask, found, current)
    if view == "reading":
        reading = select(piled(in_stage(found.number, Stage.READING)).subquery().c.rendition)
        made = select(pages.c.rendition, func.count(pages.c.text)).group_by(pages.c.rendition)
        return {"made": dict(connection.execute(made.where(pages.c.rendition.in_(reading))).all())}
    if view == "filed":
        own = shelved(findable(reader_of(ask)) & (documents.c.session == found.number))
        return {
            "filed": {row.rendition: row for row in connection.execute(own.order_by(versions.c.id))}
        }
    return {"password_keys": PASSWORD_KEYS, "final_keys": FINAL_KEYS}


def asked_file(connection: Connection, ask: Ask, found: Held, *stages: Stage) -> Arrival:
    """Return the file in the address, if it is this session's and in one of these stages."""
    wanted = in_stage(found.number, *stages) & (arrivals.c.id == id_in(ask.path["file"]))
    if file := connection.execute(piled(wanted)).first():
        return file
    raise Refused("doors.no_page")


def picture(ask: Ask) -> Response:
    """Answer with the first page of a file that waits; once filed, the shelf's rules apply."""
    found = held(ask)
    with ask.site.office.connect() as connection:
        own = {"rendition": asked_file(connection, ask, found, Stage.REVIEW).rendition, "number": 1}
        digest = connection.scalar(select(pages.c.picture).filter_by(**own))
    return Response(read_kept(ask.site.doors.settings, digest or "none"), media_type="image/webp")


def pdf(ask: Ask) -> Response:
    found = held(ask)
    with ask.site.office.connect() as connection:
        file = asked_file(connection, ask, found, Stage.REVIEW)
    return send_file(ask, file.pdf, f"{file.name.rpartition('.')[0] or file.name}.pdf", inline=True)


def failures(ask: Ask) -> Response:
    """Answer with the failures as plain text, to be sent to whoever sent the files."""
    found, language = held(ask), ask.here.language
    with ask.site.office.connect() as connection:
        rows = connection.execute(piled(in_stage(found.number, *TROUBLE))).all()
    lines = (_failure(language, row) for row in rows)
    name = text(language, "intake.failures_name")
    return download(ask, "".join(lines).encode("utf-8-sig"), f"{name}.txt")


def _failure(language: str, file: Arrival) -> str:
    name, why = file.name or text(language, "intake.erased"), why_of(file)
    return f"{name}: {text(language, why.key, **why.values)}\r\n"


def waiting(ask: Ask) -> int:
    """Return how many files wait for a person in the session that is looked at."""
    session = id_in(ask.path.get("session", "")) or ask.site.sessions.current() or 0
    return sum(_waiting(ask, session))


def today(ask: Ask) -> Iterator[Todo]:
    """Yield one line for all that waits in the current session."""
    session, language = ask.site.sessions.current() or 0, ask.here.language
    review, failed = _waiting(ask, session)
    failures = text(language, "intake.today_failed", count=failed) if failed else ""
    if review or failed:
        yield Todo(
            title=text(language, "intake.today_review", count=review) if review else failures,
            detail=failures if review else "",
            path=intake_path(session),
            act=text(language, "intake.today_act"),
        )


def _waiting(ask: Ask, session: int) -> tuple[int, int]:
    with ask.site.office.connect() as connection:
        stages = counted(connection, session)
    return stages[Stage.REVIEW], sum(stages[stage] for stage in TROUBLE)
