"""The page on which an uploader says whether a held file is a state secret."""

from collections.abc import Iterator
from typing import Any

from sqlalchemy import Row, Select, select
from starlette.responses import Response

from db.engine import write
from hub.catalogue import text
from hub.errors import NotFound
from hub.web.requests import PageRequest
from office.kit.formats import parse_id
from office.kit.rendering import render
from office.kit.roles import RECORD_KEEPERS
from office.kit.shortcuts import or_404
from office.kit.today import Todo
from office.sessions.documents.intake.auto_file import queue_sorting
from office.sessions.documents.pipeline.erasure import erase
from office.sessions.documents.pipeline.holding import held_path
from office.sessions.documents.pipeline.queue import render_again, return_held_file
from office.sessions.documents.pipeline.tables import unfinished
from office.sessions.documents.tables import renditions

PATH = held_path("{rendition}")


def ask(request: PageRequest) -> Response:
    held = _get_held(request)
    return render(request, "pipeline/held.html", name=held.name, why=held.remarks[0])


def decide(request: PageRequest) -> Response:
    held, settings = _get_held(request), request.site.auth.settings
    if request.form.get("act") == "erase":
        erase(request.site.office, settings, held.id, request.acting_user)
    elif request.form.get("act") == "release":
        with write(request.site.office) as connection:
            return_held_file(connection, held.id)
            render_again(connection, settings, held.id, request.session.person)
            queue_sorting(connection)
    else:
        raise NotFound
    return request.redirect("/office")


def today(request: PageRequest) -> Iterator[Todo]:
    language = request.user.language
    waiting = request.db.execute(_held_for(request)).all()
    for held in waiting:
        title, act = text(language, "intake.doubt_stamp"), text(language, "pipeline.held_answer")
        yield Todo(title=title, detail=held.name, path=held_path(held.id), act=act, urgent=True)


def _get_held(request: PageRequest) -> Row[Any]:
    wanted = _held_for(request).where(renditions.c.id == parse_id(request.path["rendition"]))
    return or_404(request.db.execute(wanted).first())


def _held_for(request: PageRequest) -> Select[*tuple[Any, ...]]:
    theirs = unfinished.c.held_for == request.session.person
    if request.user.roles & RECORD_KEEPERS:
        theirs |= unfinished.c.held_for.is_(None)
    held = select(*renditions.c["id", "name", "remarks"]).join_from(unfinished, renditions)
    return held.where(unfinished.c.held_file.is_not(None), theirs).order_by(renditions.c.id)
