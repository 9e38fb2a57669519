"""The programme and the record of a visit, as PDF and DOCX."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from hub.catalogue import text
from hub.errors import NotFound
from office.kit.download import download, make_file
from office.kit.files.content import read_stored_file
from office.kit.search.sources import joined
from office.official.document import Annex, Block, Official, Paragraph, Picture, Signer, Style
from office.official.files import MAKERS
from office.official.texts import dated
from office.outgoing.issuers import get_issuer
from office.petitions.meetings.papers import sender_of
from office.supervision import store
from office.supervision.issuers import OWN_SERIES, paper_issuer
from office.supervision.rules import Kind
from office.supervision.visits import notes
from office.supervision.visits.rules import State, sites_in

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Iterator, Sequence

    from sqlalchemy import Row
    from starlette.responses import Response

    from hub.web.requests import PageRequest
    from hub.web.users import Site

    Say = Callable[..., str]

PROGRAMME, RECORD = "chuong-trinh", "bien-ban"
PHOTO_MM = 120  # two on a page
BLANK = "……"


def as_download(request: PageRequest, row: Row[Any], *kinds: str) -> Response:
    kind, _, ending = request.path["file"].partition(".")
    if kind not in kinds or ending not in MAKERS:
        raise NotFound
    paper = (programme if kind == PROGRAMME else record)(request.site, row)
    name = f"{kind}-khao-sat-{row.day:%d-%m-%Y}.{ending}"
    return download(request, make_file(MAKERS[ending], paper), name)


def by_site(row: Row[Any], noted: Iterable[Row[Any]]) -> dict[str, list[Row[Any]]]:
    """Return entries in the order of the sites; what belongs to none comes last."""
    noted = list(noted)
    sites = [*sites_in(row.sites), *(entry.site for entry in noted if entry.site), ""]
    grouped = {
        site: [entry for entry in noted if entry.site == site] for site in dict.fromkeys(sites)
    }
    return {site: rows for site, rows in grouped.items() if rows}


def programme(site: Site, row: Row[Any]) -> Official:
    t = partial(text, site.auth.settings.language)
    blocks = (
        *_opening(site, row),
        Paragraph(t("visits.paper_part_content"), Style.PART),
        *_lines(row.programme or t("visits.paper_usual")),
    )
    return _paper(site, row, t("outgoing.type_programme"), "", blocks=blocks)


def record(site: Site, row: Row[Any]) -> Official:
    t = partial(text, site.auth.settings.language)
    with site.office.connect() as connection:
        noted = notes.of_visit(connection, row.id, omitted=False)
    grouped = by_site(row, (entry for entry in noted if not notes.is_late(row, entry)))
    photos = [entry for rows in grouped.values() for entry in rows if entry.small]
    leader = row.going[0]["name"] if row.going else ""
    return _paper(
        site,
        row,
        t("visits.paper_record"),
        t("paperwork.draft") if row.closed_at is None else "",
        blocks=(*_opening(site, row), *_recorded(t, row, grouped, photos)),
        signers=(
            Signer("host", t("visits.paper_for_host"), ""),
            Signer("leader", t("visits.paper_for_delegation"), leader),
        ),
        annexes=(Annex(t("visits.paper_photos"), tuple(_pictured(site, t, photos))),)
        if photos
        else (),
    )


def _paper(site: Site, row: Row[Any], kind: str, draft: str, **parts: Any) -> Official:
    sender, language = sender_of(site), site.auth.settings.language
    off = text(language, "visits.look_cancelled") if row.state == State.CANCELLED else draft
    return Official(
        kind=kind.upper(),
        title=text(language, "visits.paper_title", place=row.place, subject=row.title),
        council=_letterhead(site, row.supervision),
        day=row.day.isoformat(),
        mark=joined(sender.mark, off),
        made_at=site.now(),
        language=language,
        numbered=False,
        **parts,
    )


def _letterhead(site: Site, supervision: int) -> str:
    """Return the committee's or group's if the supervision's notice has it, else the council's."""
    with site.office.connect() as connection:
        notice = store.papers_of(connection, supervision).get(Kind.NOTICE)
        key = paper_issuer(connection, store.read(connection, supervision), notice)
        issuer = get_issuer(connection, key, site.council())
    return issuer.letterhead if issuer.kind in OWN_SERIES else issuer.council


def _opening(site: Site, row: Row[Any]) -> Iterator[Paragraph]:
    language = site.auth.settings.language
    t = partial(text, language)
    yield Paragraph(t("visits.paper_part_when"), Style.PART)
    yield Paragraph(t("visits.paper_when", day=dated(row.day, language), hour=row.departure))
    if row.gathering:
        yield Paragraph(f"{t('visits.gathering')}: {row.gathering}.")
    yield Paragraph(t("visits.paper_where", place=row.place, sites="; ".join(sites_in(row.sites))))
    yield Paragraph(t("visits.paper_part_who"), Style.PART)
    yield Paragraph(t("visits.paper_delegation"), Style.HEADING)
    named = (", ".join(filter(None, (entry["name"], entry["title"]))) for entry in row.going)
    yield from _lines("\n".join(f"- {value}" for value in named))
    yield Paragraph(t("visits.paper_host"), Style.HEADING)
    yield from _lines(row.hosts)


def _recorded(
    t: Say, row: Row[Any], grouped: dict[str, list[Row[Any]]], photos: Sequence[Row[Any]]
) -> Iterator[Paragraph]:
    yield Paragraph(t("visits.paper_part_seen"), Style.PART)
    for number, (site, rows) in enumerate(grouped.items(), 1):
        yield Paragraph(f"{number}. {site or t('visits.general')}", Style.HEADING)
        for entry in (element for element in rows if not element.small):
            yield from _lines(f"- {entry.text} ({entry.name})")
        if numbers := [str(at) for at, photo in enumerate(photos, 1) if photo.site == site]:
            yield Paragraph(t("visits.paper_see", numbers=", ".join(numbers)), Style.BASIS)
    yield from () if grouped else _lines("")
    yield Paragraph(t("visits.paper_part_host"), Style.PART)
    yield from _lines(row.host_view)
    yield Paragraph(t("visits.paper_part_findings"), Style.PART)
    yield from _lines(row.findings)
    yield Paragraph(t("visits.paper_end"))


def _pictured(site: Site, t: Say, photos: Sequence[Row[Any]]) -> Iterator[Block]:
    for number, photo in enumerate(photos, 1):
        about = joined(" ".join(photo.text.split()), photo.site, photo.name)
        caption = t("visits.paper_photo", number=number, about=about)
        yield Paragraph(caption, Style.HEADING)  # above, since a heading stays with what follows
        yield Picture(read_stored_file(site.auth.settings, photo.small), caption, PHOTO_MM)


def _lines(raw_value: str) -> Iterator[Paragraph]:
    return map(Paragraph, filter(None, (raw_value or BLANK).splitlines()))
