"""The programme and the record of a visit, as PDF and DOCX."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any

from hub.catalogue import text
from hub.meeting.base import Refused
from office.kit.download import download, make_file
from office.kit.files.content import read_kept
from office.kit.search.sources import joined
from office.official.document import Annex, Block, Official, Paragraph, Picture, Signer, Style
from office.official.files import MAKERS
from office.official.wording import dated
from office.petitions.meetings.papers import sender_of
from office.supervision.visits import noting
from office.supervision.visits.rules import State, sites_in

if TYPE_CHECKING:
    from collections.abc import Callable, Iterable, Iterator, Sequence

    from sqlalchemy import Row
    from starlette.responses import Response

    from hub.web.asking import Ask
    from hub.web.visit import Site

    Say = Callable[..., str]

PROGRAMME, RECORD = "chuong-trinh", "bien-ban"
PHOTO_MM = 120  # two on a page
BLANK = "……"


def as_download(ask: Ask, row: Row[Any], *kinds: str) -> Response:
    kind, _, ending = ask.path["file"].partition(".")
    if kind not in kinds or ending not in MAKERS:
        raise Refused("doors.no_page")
    paper = (programme if kind == PROGRAMME else record)(ask.site, row)
    name = f"{kind}-khao-sat-{row.day:%d-%m-%Y}.{ending}"
    return download(ask, make_file(MAKERS[ending], paper), name)


def by_site(row: Row[Any], noted: Iterable[Row[Any]]) -> dict[str, list[Row[Any]]]:
    """Return entries in the order of the sites; what belongs to none comes last."""
    noted = list(noted)
    sites = [*sites_in(row.sites), *(one.site for one in noted if one.site), ""]
    grouped = {site: [one for one in noted if one.site == site] for site in dict.fromkeys(sites)}
    return {site: own for site, own in grouped.items() if own}


def programme(site: Site, row: Row[Any]) -> Official:
    say = partial(text, site.doors.settings.language)
    blocks = (
        *_opening(site, row),
        Paragraph(say("visits.paper_part_content"), Style.PART),
        *_lines(row.programme or say("visits.paper_usual")),
    )
    return _paper(site, row, say("visits.paper_programme"), "", blocks=blocks)


def record(site: Site, row: Row[Any]) -> Official:
    say = partial(text, site.doors.settings.language)
    with site.office.connect() as connection:
        noted = noting.of_visit(connection, row.id, omitted=False)
    grouped = by_site(row, (one for one in noted if not noting.is_late(row, one)))
    photos = [one for own in grouped.values() for one in own if one.small]
    leader = row.going[0]["name"] if row.going else ""
    return _paper(
        site,
        row,
        say("visits.paper_record"),
        say("visits.paper_draft") if row.closed_at is None else "",
        blocks=(*_opening(site, row), *_recorded(say, row, grouped, photos)),
        signers=(
            Signer("host", say("visits.paper_for_host"), ""),
            Signer("leader", say("visits.paper_for_delegation"), leader),
        ),
        annexes=(Annex(say("visits.paper_photos"), tuple(_pictured(site, say, photos))),)
        if photos
        else (),
    )


def _paper(site: Site, row: Row[Any], kind: str, draft: str, **parts: Any) -> Official:
    sender, language = sender_of(site), site.doors.settings.language
    off = text(language, "visits.look_cancelled") if row.state == State.CANCELLED else draft
    return Official(
        kind=kind.upper(),
        title=text(language, "visits.paper_title", place=row.place, subject=row.title),
        council=sender.council,
        day=row.day.isoformat(),
        mark=joined(sender.mark, off),
        made_at=site.now(),
        language=language,
        numbered=False,
        **parts,
    )


def _opening(site: Site, row: Row[Any]) -> Iterator[Paragraph]:
    language = site.doors.settings.language
    say = partial(text, language)
    yield Paragraph(say("visits.paper_part_when"), Style.PART)
    yield Paragraph(say("visits.paper_when", day=dated(row.day, language), hour=row.departure))
    if row.gathering:
        yield Paragraph(f"{say('visits.gathering')}: {row.gathering}.")
    yield Paragraph(
        say("visits.paper_where", place=row.place, sites="; ".join(sites_in(row.sites)))
    )
    yield Paragraph(say("visits.paper_part_who"), Style.PART)
    yield Paragraph(say("visits.paper_delegation"), Style.HEADING)
    named = (", ".join(filter(None, (one["name"], one["title"]))) for one in row.going)
    yield from _lines("\n".join(f"- {one}" for one in named))
    yield Paragraph(say("visits.paper_host"), Style.HEADING)
    yield from _lines(row.hosts)


def _recorded(
    say: Say, row: Row[Any], grouped: dict[str, list[Row[Any]]], photos: Sequence[Row[Any]]
) -> Iterator[Paragraph]:
    yield Paragraph(say("visits.paper_part_seen"), Style.PART)
    for number, (site, own) in enumerate(grouped.items(), 1):
        yield Paragraph(f"{number}. {site or say('visits.general')}", Style.HEADING)
        for one in (one for one in own if not one.small):
            yield from _lines(f"- {one.text} ({one.name})")
        if numbers := [str(at) for at, one in enumerate(photos, 1) if one.site == site]:
            yield Paragraph(say("visits.paper_see", numbers=", ".join(numbers)), Style.BASIS)
    yield from () if grouped else _lines("")
    yield Paragraph(say("visits.paper_part_host"), Style.PART)
    yield from _lines(row.host_view)
    yield Paragraph(say("visits.paper_part_findings"), Style.PART)
    yield from _lines(row.findings)
    yield Paragraph(say("visits.paper_end"))


def _pictured(site: Site, say: Say, photos: Sequence[Row[Any]]) -> Iterator[Block]:
    for number, one in enumerate(photos, 1):
        about = joined(" ".join(one.text.split()), one.site, one.name)
        caption = say("visits.paper_photo", number=number, about=about)
        yield Paragraph(caption, Style.HEADING)  # above, since a heading stays with what follows
        yield Picture(read_kept(site.doors.settings, one.small), caption, PHOTO_MM)


def _lines(typed: str) -> Iterator[Paragraph]:
    return map(Paragraph, filter(None, (typed or BLANK).splitlines()))
