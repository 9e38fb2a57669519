"""The page on which a clerk blacks out passages, and decides about a signed file.

Blacking out breaks a digital signature, so the clerk may go back to a signed original that hides
nothing.
"""

from collections.abc import Iterator
from pathlib import PurePath
from typing import Any

from sqlalchemy import ColumnElement, Connection, select
from starlette.responses import Response

from hub.catalogue import LANGUAGES, text
from hub.errors import UserError
from hub.web.requests import PageRequest
from office.kit.changes import change
from office.kit.formats import parse_id
from office.kit.jobs import enqueue
from office.kit.jobs.args import RenditionArgs
from office.kit.jobs.display import describe
from office.kit.jobs.queue import latest_job
from office.kit.rendering import render
from office.kit.roles import RECORD_KEEPERS
from office.sessions.documents.access import findable, reader_of, version_for
from office.sessions.documents.content import GRID, Word
from office.sessions.documents.dossiers.paths import READ, item_path, public_copy_path, read_path
from office.sessions.documents.operations import add_version
from office.sessions.documents.pipeline import start_rendition
from office.sessions.documents.queries import get_page
from office.sessions.documents.redaction import remarks
from office.sessions.documents.redaction.bars import Bar, find_phrase, parse_area
from office.sessions.documents.redaction.copies import (
    MAKE_COPY,
    bars_of,
    copy_of,
    set_bars,
    set_copy,
)
from office.sessions.documents.redaction.outbound import send_outbound
from office.sessions.documents.redaction.tables import public_copies
from office.sessions.documents.rules import State
from office.sessions.documents.tables import VersionDetails, documents, pages, versions

PATH = f"{READ}/public-copy"
SIDES = ("left", "top", "width", "height")


def edit(request: PageRequest, error: UserError | None = None) -> Response:
    version = _get_issued_version(request.db, request)
    number, copy = _page_number(request, version), copy_of(request.db, version.rendition)
    page = get_page(request.db, version.rendition, number)
    job = latest_job(request.db, MAKE_COPY, rendition=version.rendition)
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
        # searching may take seconds
        version = _get_issued_version(request.db, request)
        added = _new_bars(request, version)
        with change(request.site.office, request.acting_user, request.now) as tx:
            version = _get_issued_version(tx.connection, request)
            _apply_action(tx.connection, request, version, added)
            tx.touch(public_copies, version.rendition)  # the portal follows
    except UserError as error:
        return edit(request, error)
    number = _page_number(request, version)
    if added and all(bar.page != number for bar in added):
        number = added[0].page
    return request.redirect(f"{public_copy_path(version.id)}?page={number}")


def download(request: PageRequest) -> Response:
    version = _get_issued_version(request.db, request)
    copy = copy_of(request.db, version.rendition)
    if not (file := copy.file if copy else version.pdf):
        raise UserError("documents.not_ready")
    return send_outbound(request, file, f"{PurePath(version.name).stem}.pdf", inline=True)


def clean_again(request: PageRequest) -> Response:
    """Add a new draft version, made from the same original with its hidden content removed.

    Do nothing unless the version still hides content and has no later one. The issued pages are
    part of the record, so they stay as they are.
    """
    with change(request.site.office, request.acting_user, request.now) as tx:
        version = _get_issued_version(tx.connection, request)
        later = select(versions.c.id).filter_by(document=version.document)
        later = later.where(versions.c.number > version.number, versions.c.state != State.WITHDRAWN)
        if remarks.still_hides(version.remarks) and not tx.connection.scalar(later):
            assert version.source is not None  # an issued version has its original
            rendition = start_rendition(
                tx.connection, version.source, version.name, request.session.person
            )
            reason = text(LANGUAGES[0], "redaction.reason")
            add_version(tx, version.document, rendition, reason)
    return request.redirect(item_path(version.session, version.item))


def _apply_action(
    connection: Connection, request: PageRequest, version: VersionDetails, added: list[Bar]
) -> None:
    """Add or remove bars, queue the copy's job, or choose the signed original as the copy."""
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


def _new_bars(request: PageRequest, version: VersionDetails) -> list[Bar]:
    if request.form.get("act") == "area":
        area = parse_area(*(request.form.get(side, "") for side in SIDES))
        return [Bar(_page_number(request, version), area)]
    if request.form.get("act") != "phrase":
        return []
    bars = list(_bars_over_phrase(request.db, version.rendition, request.form.get("phrase", "")))
    if not bars:
        raise UserError("redaction.no_match")
    return bars


def _bars_over_phrase(connection: Connection, rendition: int, phrase: str) -> Iterator[Bar]:
    query = select(*pages.c["number", "paragraphs"]).filter_by(rendition=rendition)
    for number, paragraphs in connection.execute(query.order_by(pages.c.number)):
        yield from (Bar(number, area) for area in find_phrase(phrase, _words(paragraphs)))


def _words(paragraphs: list[list[Any]]) -> list[Word]:
    return [Word(*word) for paragraph in paragraphs for word in paragraph]


def _get_issued_version(connection: Connection, request: PageRequest) -> VersionDetails:
    """Return the issued version in the address, if the user keeps the record of its session."""
    reader = reader_of(request)
    keeps_record: ColumnElement[bool] = documents.c.session.in_(reader.sessions_as(RECORD_KEEPERS))
    if reader.roles & RECORD_KEEPERS:
        keeps_record |= documents.c.session.not_in(reader.private)
    issued = findable(reader) & keeps_record & (versions.c.state == State.ISSUED)
    return version_for(connection, request.path["version"], issued)


def _page_number(request: PageRequest, version: VersionDetails) -> int:
    return max(1, min(parse_id(request.query.get("page", "").strip()), version.pages))


def _has_signed_original(version: VersionDetails) -> bool:
    """Return whether the original is signed, hides only its author, and has no password."""
    keys = {remark["key"] for remark in version.remarks}
    return remarks.SIGNED_AUTHOR.key in keys and "pipeline.unlocked" not in keys
