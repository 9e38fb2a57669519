"""The page on which a clerk blacks out passages, and decides about a signed file."""

from __future__ import annotations

from pathlib import PurePath
from typing import TYPE_CHECKING, Any

from sqlalchemy import select

from db.engine import write
from hub.catalogue import text
from hub.meeting.base import Refused
from office.documents.access import findable, reader_of, version_for
from office.documents.content import GRID, Word
from office.documents.dossiers.paths import READ, item_path, read_path
from office.documents.filing import add_version
from office.documents.pipeline import start_rendition
from office.documents.redaction import remarks
from office.documents.redaction.bars import Bar, find_phrase, parse_area
from office.documents.redaction.copies import MAKE_COPY, bars_of, copy_of, set_bars, set_copy
from office.documents.rules import State
from office.documents.tables import pages, versions
from office.kit.changes import change
from office.kit.files.content import send_file
from office.kit.jobs import enqueue
from office.kit.jobs.tables import jobs
from office.kit.jobs.telling import describe
from office.kit.rendering import show
from office.kit.written import id_in

if TYPE_CHECKING:
    from collections.abc import Iterator

    from sqlalchemy import Connection, Row
    from starlette.responses import Response

    from hub.web.asking import Ask

PATH = f"{READ}/public-copy"
SIDES = ("left", "top", "width", "height")


def path_of(version: int) -> str:
    return f"{read_path(version)}/public-copy"


def edit(ask: Ask, refusal: Refused | None = None) -> Response:
    with ask.site.office.connect() as connection:
        version = _version(connection, ask)
        number, copy = _page_number(ask, version), copy_of(connection, version.rendition)
        own = select(pages).filter_by(rendition=version.rendition, number=number)
        page, job = connection.execute(own).one(), _last_job(connection, version.rendition)
    bars, words = bars_of(copy), _words(page.paragraphs)
    covered = {
        bar.area: " ".join(word.text for word in words if bar.area.touches(word))
        for bar in bars
        if bar.page == number
    }
    file = copy.file if copy else version.pdf
    return show(
        ask,
        "redaction/edit.html",
        400 if refusal else 200,
        refusal=refusal,
        typed=ask.form,
        path=path_of(version.id),
        document_path=read_path(version.id),
        version=version,
        page=page,
        bars=bars,
        covered=covered,
        grid=GRID,
        sides=SIDES,
        public_file=file,
        making=describe(ask, job) if job and job.state != "done" and not file else None,
        warnings=remarks.warnings(version.remarks),
        still_hides=remarks.still_hides(version.remarks),
        has_signed_original=_has_signed_original(version),
    )


def save(ask: Ask) -> Response:
    try:
        with ask.site.office.connect() as connection:  # searching may take seconds
            version = _version(connection, ask)
            added = _new_bars(connection, ask, version)
        with write(ask.site.office) as connection:
            _apply(connection, ask, _version(connection, ask), added)
    except Refused as refusal:
        return edit(ask, refusal)
    number = _page_number(ask, version)
    if added and all(bar.page != number for bar in added):
        number = added[0].page
    return ask.go(f"{path_of(version.id)}?page={number}")


def download(ask: Ask) -> Response:
    with ask.site.office.connect() as connection:
        version = _version(connection, ask)
        copy = copy_of(connection, version.rendition)
    if not (file := copy.file if copy else version.pdf):
        raise Refused("documents.not_ready")
    return send_file(ask, file, f"{PurePath(version.name).stem}.pdf", inline=True)


def clean_again(ask: Ask) -> Response:
    """Make a new draft of the same original: the issued pages are part of the record."""
    with change(ask.site.office, ask.by, ask.now) as c:
        version = _version(c.connection, ask)
        later = select(versions.c.id).filter_by(document=version.document)
        later = later.where(versions.c.number > version.number, versions.c.state != State.WITHDRAWN)
        if remarks.still_hides(version.remarks) and not c.connection.scalar(later):
            made = start_rendition(c.connection, version.source, version.name, ask.session.person)
            add_version(c, version.document, made, text(ask.here.language, "redaction.reason"))
    return ask.go(item_path(version.session, version.item))


def _apply(connection: Connection, ask: Ask, version: Row[Any], added: list[Bar]) -> None:
    rendition, act = version.rendition, ask.form.get("act")
    bars = bars_of(copy_of(connection, rendition))
    if added:
        set_bars(connection, rendition, [*bars, *added])
    elif removed := ask.form.get("remove"):
        kept = [bar for bar in bars if "-".join(map(str, (bar.page, *bar.area))) != removed]
        set_bars(connection, rendition, kept)
    elif act == "make":
        set_bars(connection, rendition, bars)
        enqueue(connection, MAKE_COPY, {"rendition": rendition}, owner=ask.session.person)
    elif act == "original" and _has_signed_original(version):
        if bars:
            raise Refused("redaction.original_has_no_bars")
        set_copy(connection, rendition, file=version.source)


def _new_bars(connection: Connection, ask: Ask, version: Row[Any]) -> list[Bar]:
    if ask.form.get("act") == "area":
        area = parse_area(*(ask.form.get(side, "") for side in SIDES))
        return [Bar(_page_number(ask, version), area)]
    if ask.form.get("act") != "phrase":
        return []
    found = list(_matches(connection, version.rendition, ask.form.get("phrase", "")))
    if not found:
        raise Refused("redaction.no_match")
    return found


def _matches(connection: Connection, rendition: int, phrase: str) -> Iterator[Bar]:
    own = select(*pages.c["number", "paragraphs"]).filter_by(rendition=rendition)
    for number, paragraphs in connection.execute(own.order_by(pages.c.number)):
        yield from (Bar(number, area) for area in find_phrase(phrase, _words(paragraphs)))


def _words(paragraphs: list[list[Any]]) -> list[Word]:
    return [Word(*word) for paragraph in paragraphs for word in paragraph]


def _version(connection: Connection, ask: Ask) -> Row[Any]:
    issued = findable(reader_of(ask)) & (versions.c.state == State.ISSUED)
    return version_for(connection, ask.path["version"], issued)


def _page_number(ask: Ask, version: Row[Any]) -> int:
    return max(1, min(id_in(ask.query.get("page", "").strip()), int(version.pages)))


def _has_signed_original(version: Row[Any]) -> bool:
    """The public could not open an original that has a password."""
    keys = {one["key"] for one in version.remarks}
    is_signed = not keys.isdisjoint((remarks.SIGNED_COPY.key, remarks.SIGNED_AUTHOR.key))
    return is_signed and "pipeline.unlocked" not in keys


def _last_job(connection: Connection, rendition: int) -> Row[Any] | None:
    latest = select(jobs).filter_by(kind=MAKE_COPY.name).order_by(jobs.c.id.desc()).limit(50)
    recent = connection.execute(latest).all()
    return next((job for job in recent if job.args["rendition"] == rendition), None)
