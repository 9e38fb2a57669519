"""The page on which a clerk blacks out passages, and decides about a signed file."""

from __future__ import annotations

from pathlib import PurePath
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from db.engine import write
from hub.catalogue import LANGUAGES, text
from hub.errors import UserError
from office.documents.access import findable, reader_of, version_for
from office.documents.content import GRID, Word
from office.documents.dossiers.paths import READ, item_path, public_copy_path, read_path
from office.documents.operations import add_version
from office.documents.pipeline import start_rendition
from office.documents.redaction import remarks
from office.documents.redaction.bars import Bar, find_phrase, parse_area
from office.documents.redaction.copies import MAKE_COPY, bars_of, copy_of, set_bars, set_copy
from office.documents.rules import State
from office.documents.tables import documents, pages, versions
from office.kit.changes import change
from office.kit.files.content import send_file
from office.kit.formats import parse_id
from office.kit.jobs import enqueue
from office.kit.jobs.args import RenditionArgs
from office.kit.jobs.display import describe
from office.kit.jobs.queue import latest_job
from office.kit.rendering import render
from office.kit.roles import RECORD_KEEPERS

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import ColumnElement, Connection, Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest

PATH = f"{READ}/public-copy"
SIDES = ("left", "top", "width", "height")


def edit(request: PageRequest, error: UserError | None = None) -> Response:
    with request.site.office.connect() as connection:
        version = _version(connection, request)
        number, copy = _page_number(request, version), copy_of(connection, version.rendition)
        query = select(pages).filter_by(rendition=version.rendition, number=number)
        page = connection.execute(query).one()
        job = latest_job(connection, MAKE_COPY, rendition=version.rendition)
    bars, words = bars_of(copy), _words(page.paragraphs)
    covered = {
        bar.area: " ".join(word.text for word in words if bar.area.touches(word))
        for bar in bars
        if bar.page == number
    }
    file = copy.file if copy else version.pdf
    return render(
        request,
        "redaction/edit.html",
        refusal=error,
        typed=request.form,
        path=public_copy_path(version.id),
        document_path=read_path(version.id),
        version=version,
        page=page,
        bars=bars,
        covered=covered,
        grid=GRID,
        sides=SIDES,
        public_file=file,
        making=describe(request, job) if job and job.state != "done" and not file else None,
        warnings=remarks.warnings(version.remarks),
        still_hides=remarks.still_hides(version.remarks),
        has_signed_original=_has_signed_original(version),
    )


def save(request: PageRequest) -> Response:
    try:
        with request.site.office.connect() as connection:  # searching may take seconds
            version = _version(connection, request)
            added = _new_bars(connection, request, version)
        with write(request.site.office) as connection:
            _apply(connection, request, _version(connection, request), added)
    except UserError as error:
        return edit(request, error)
    number = _page_number(request, version)
    if added and all(bar.page != number for bar in added):
        number = added[0].page
    return request.redirect(f"{public_copy_path(version.id)}?page={number}")


def download(request: PageRequest) -> Response:
    with request.site.office.connect() as connection:
        version = _version(connection, request)
        copy = copy_of(connection, version.rendition)
    if not (file := copy.file if copy else version.pdf):
        raise UserError("documents.not_ready")
    return send_file(request, file, f"{PurePath(version.name).stem}.pdf", inline=True)


def clean_again(request: PageRequest) -> Response:
    """Make a new draft of the same original: the issued pages are part of the record."""
    with change(request.site.office, request.acting_user, request.now) as tx:
        version = _version(tx.connection, request)
        later = select(versions.c.id).filter_by(document=version.document)
        later = later.where(versions.c.number > version.number, versions.c.state != State.WITHDRAWN)
        if remarks.still_hides(version.remarks) and not tx.connection.scalar(later):
            result = start_rendition(
                tx.connection, version.source, version.name, request.session.person
            )
            reason = text(LANGUAGES[0], "redaction.reason")
            add_version(tx, version.document, result, reason)
    return request.redirect(item_path(version.session, version.item))


def _apply(
    connection: Connection, request: PageRequest, version: Row[Any], added: list[Bar]
) -> None:
    rendition, action = version.rendition, request.form.get("act")
    bars = bars_of(copy_of(connection, rendition))
    if added:
        set_bars(connection, rendition, [*bars, *added])
    elif removed := request.form.get("remove"):
        kept = [bar for bar in bars if "-".join(map(str, (bar.page, *bar.area))) != removed]
        set_bars(connection, rendition, kept)
    elif action == "make":
        set_bars(connection, rendition, bars)
        enqueue(connection, MAKE_COPY, RenditionArgs(rendition), owner=request.session.person)
    elif action == "original" and _has_signed_original(version):
        if bars:
            raise UserError("redaction.original_has_no_bars")
        set_copy(connection, rendition, file=version.source)


def _new_bars(connection: Connection, request: PageRequest, version: Row[Any]) -> list[Bar]:
    if request.form.get("act") == "area":
        area = parse_area(*(request.form.get(side, "") for side in SIDES))
        return [Bar(_page_number(request, version), area)]
    if request.form.get("act") != "phrase":
        return []
    bars = list(_matches(connection, version.rendition, request.form.get("phrase", "")))
    if not bars:
        raise UserError("redaction.no_match")
    return bars


def _matches(connection: Connection, rendition: int, phrase: str) -> Iterator[Bar]:
    query = select(*pages.c["number", "paragraphs"]).filter_by(rendition=rendition)
    for number, paragraphs in connection.execute(query.order_by(pages.c.number)):
        yield from (Bar(number, area) for area in find_phrase(phrase, _words(paragraphs)))


def _words(paragraphs: list[list[Any]]) -> list[Word]:
    return [Word(*word) for paragraph in paragraphs for word in paragraph]


def _version(connection: Connection, request: PageRequest) -> Row[Any]:
    reader = reader_of(request)
    kept: ColumnElement[bool] = documents.c.session.in_(reader.sessions_as(RECORD_KEEPERS))
    if reader.roles & RECORD_KEEPERS:
        kept |= documents.c.session.not_in(reader.private)
    issued = findable(reader) & kept & (versions.c.state == State.ISSUED)
    return version_for(connection, request.path["version"], issued)


def _page_number(request: PageRequest, version: Row[Any]) -> int:
    return max(1, min(parse_id(request.query.get("page", "").strip()), int(version.pages)))


def _has_signed_original(version: Row[Any]) -> bool:
    """The public could not open an original that has a password."""
    keys = {remark["key"] for remark in version.remarks}
    is_signed = not keys.isdisjoint((remarks.SIGNED_COPY.key, remarks.SIGNED_AUTHOR.key))
    return is_signed and "pipeline.unlocked" not in keys
