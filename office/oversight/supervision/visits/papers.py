"""The programme and the record of a visit, as PDF and DOCX."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial
from typing import Any

from starlette.responses import Response

from hub.catalogue import text
from hub.errors import NotFound
from hub.web.requests import PageRequest
from hub.web.users import Site
from office.casework.petitions.meetings.papers import sender_of
from office.kit.download import download, make_file
from office.kit.files.content import read_stored_file
from office.kit.search.sources import joined
from office.oversight.supervision import store
from office.oversight.supervision.issuers import OWN_SERIES, paper_issuer
from office.oversight.supervision.rules import Kind
from office.oversight.supervision.visits import notes
from office.oversight.supervision.visits.rules import State, sites_in
from office.oversight.supervision.visits.store import Visit
from office.oversight.supervision.visits.tables import VisitEntry
from office.papers.outgoing.issuers import get_issuer
from office.text.official.document import Annex, Block, Official, Paragraph, Picture, Signer, Style
from office.text.official.files import MAKERS
from office.text.official.texts import dated

type Say = Callable[..., str]

PROGRAMME, RECORD = "chuong-trinh", "bien-ban"
PHOTO_MM = 120  # two on a page
BLANK = "……"


def as_download(request: PageRequest, visit: Visit, *kinds: str) -> Response:
    """Send the paper that the address names, if it is one of `kinds`."""
    kind, _, ending = request.path["file"].partition(".")
    if kind not in kinds or ending not in MAKERS:
        raise NotFound
    paper = (programme if kind == PROGRAMME else record)(request.site, visit)
    name = f"{kind}-khao-sat-{visit.day:%d-%m-%Y}.{ending}"
    return download(request, make_file(MAKERS[ending], paper), name)


def by_site(visit: Visit, noted: Iterable[VisitEntry]) -> dict[str, list[VisitEntry]]:
    """Group entries by site, in the order of the visit's sites. Those without one come last."""
    noted = list(noted)
    sites = [*sites_in(visit.sites), *(entry.site for entry in noted if entry.site), ""]
    grouped = {
        site: [entry for entry in noted if entry.site == site] for site in dict.fromkeys(sites)
    }
    return {site: of_site for site, of_site in grouped.items() if of_site}


def programme(site: Site, visit: Visit) -> Official:
    t = partial(text, site.auth.settings.language)
    blocks = (
        *_opening(site, visit),
        Paragraph(t("visits.paper_part_content"), Style.PART),
        *_lines(visit.programme or t("visits.paper_usual")),
    )
    return _paper(site, visit, t("outgoing.type_programme"), "", blocks=blocks)


def record(site: Site, visit: Visit) -> Official:
    """Compose the visit's minutes, with its photos as an annex.

    Entries that were omitted, or came after the minutes were closed, are left out. Until they are
    closed, the minutes are marked as a draft.
    """
    t = partial(text, site.auth.settings.language)
    with site.office.connect() as connection:
        noted = notes.of_visit(connection, visit.id, omitted=False)
    grouped = by_site(visit, (entry for entry in noted if not notes.is_late(visit, entry)))
    photos = [entry for of_site in grouped.values() for entry in of_site if entry.small]
    leader = visit.going[0]["name"] if visit.going else ""
    return _paper(
        site,
        visit,
        t("visits.paper_record"),
        t("paperwork.draft") if visit.closed_at is None else "",
        blocks=(*_opening(site, visit), *_record_text(t, visit, grouped, photos)),
        signers=(
            Signer("host", t("visits.paper_for_host"), ""),
            Signer("leader", t("visits.paper_for_delegation"), leader),
        ),
        annexes=(Annex(t("visits.paper_photos"), tuple(_photo_annex(site, t, photos))),)
        if photos
        else (),
    )


def _paper(site: Site, visit: Visit, kind: str, draft: str, **parts: Any) -> Official:
    """Return a visit's paper under its letterhead.

    It is marked with the words `draft`, or as cancelled if the visit is.
    """
    sender, language = sender_of(site), site.auth.settings.language
    off = text(language, "visits.look_cancelled") if visit.state == State.CANCELLED else draft
    return Official(
        kind=kind.upper(),
        title=text(language, "visits.paper_title", place=visit.place, subject=visit.title),
        council=_letterhead(site, visit.supervision),
        day=visit.day.isoformat(),
        mark=joined(sender.mark, off),
        made_at=site.now(),
        language=language,
        numbered=False,
        **parts,
    )


def _letterhead(site: Site, supervision: int) -> str:
    """Return the letterhead of a supervision's notice: a committee's, group's or the council's."""
    with site.office.connect() as connection:
        notice = store.papers_of(connection, supervision).get(Kind.NOTICE)
        key = paper_issuer(connection, store.load_supervision(connection, supervision), notice)
        issuer = get_issuer(connection, key, site.council())
    return issuer.letterhead if issuer.kind in OWN_SERIES else issuer.council


def _opening(site: Site, visit: Visit) -> Iterator[Paragraph]:
    language = site.auth.settings.language
    t = partial(text, language)
    yield Paragraph(t("visits.paper_part_when"), Style.PART)
    yield Paragraph(t("visits.paper_when", day=dated(visit.day, language), hour=visit.departure))
    if visit.gathering:
        yield Paragraph(f"{t('visits.gathering')}: {visit.gathering}.")
    yield Paragraph(
        t("visits.paper_where", place=visit.place, sites="; ".join(sites_in(visit.sites)))
    )
    yield Paragraph(t("visits.paper_part_who"), Style.PART)
    yield Paragraph(t("visits.paper_delegation"), Style.HEADING)
    named = (", ".join(filter(None, (entry["name"], entry["title"]))) for entry in visit.going)
    yield from _lines("\n".join(f"- {value}" for value in named))
    yield Paragraph(t("visits.paper_host"), Style.HEADING)
    yield from _lines(visit.hosts)


def _record_text(
    t: Say, visit: Visit, grouped: dict[str, list[VisitEntry]], photos: Sequence[VisitEntry]
) -> Iterator[Paragraph]:
    yield Paragraph(t("visits.paper_part_seen"), Style.PART)
    for number, (site, of_site) in enumerate(grouped.items(), 1):
        yield Paragraph(f"{number}. {site or t('visits.general')}", Style.HEADING)
        for entry in (element for element in of_site if not element.small):
            yield from _lines(f"- {entry.text} ({entry.name})")
        if numbers := [str(at) for at, photo in enumerate(photos, 1) if photo.site == site]:
            yield Paragraph(t("visits.paper_see", numbers=", ".join(numbers)), Style.BASIS)
    yield from () if grouped else _lines("")
    yield Paragraph(t("visits.paper_part_host"), Style.PART)
    yield from _lines(visit.host_view)
    yield Paragraph(t("visits.paper_part_findings"), Style.PART)
    yield from _lines(visit.findings)
    yield Paragraph(t("visits.paper_end"))


def _photo_annex(site: Site, t: Say, photos: Sequence[VisitEntry]) -> Iterator[Block]:
    for number, photo in enumerate(photos, 1):
        about = joined(" ".join(photo.text.split()), photo.site, photo.name)
        assert photo.small is not None  # `record` passes only entries that have one
        caption = t("visits.paper_photo", number=number, about=about)
        yield Paragraph(caption, Style.HEADING)  # above, since a heading stays with what follows
        yield Picture(read_stored_file(site.auth.settings, photo.small), caption, PHOTO_MM)


def _lines(raw_value: str) -> Iterator[Paragraph]:
    """Return a paragraph for each line, or a dotted line to write on if there is none."""
    return map(Paragraph, filter(None, (raw_value or BLANK).splitlines()))
