"""The addresses that only a form leads to: whole years, every filter and order, the last pages."""

from __future__ import annotations

from typing import TYPE_CHECKING

from office.centre.links import DESK, LIST, RATINGS, link, list_link
from office.centre.rules import Klass, Work
from office.centre.selection import SORTS
from office.centre.wall.pages import FOR_PEOPLE
from office.feedback.cases.listing import VIEWS
from office.feedback.demo_past import centre_of
from office.feedback.records import PATH, WORK
from office.feedback.rules import Mark
from office.feedback.screening.conditions import NEEDS
from office.feedback.screening.listing import LISTING
from portal.data_api.operations import PATH as DATA
from portal.data_api.reading import GROUPS
from portal.open311.services import PATH as OPEN311

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from office.centre.periods import Period

BODY, COMMUNE = "Sở Y tế", 1
SCOPES = ("", f"commune:{COMMUNE}", f"body:{BODY}")
LAST = 99_999  # a page beyond the end shows the last one
WORDS = ("rac", "cong ho nap cho", "cau tran", "khongcogi")  # common, several, rare, and nowhere
SEARCHES = tuple(link("/office/search", q=it) for it in WORDS)


def of_centre(year: Period) -> Iterator[str]:
    for path in (DESK, RATINGS):
        yield from (link(path, period=year, scope=it) for it in SCOPES)
    lists = [list_link(Work.FEEDBACK, year, it) for it in Klass]
    lists += [list_link(Work.FEEDBACK, None, it, page=LAST) for it in (Klass.OVERDUE, Klass.OPEN)]
    for klass in (Klass.RECEIVED, Klass.DUE):
        narrowed: dict[str, object] = {"commune": COMMUNE, "step": "prove", "page": LAST}
        lists += [list_link(Work.FEEDBACK, year, klass, **{a: b}) for a, b in narrowed.items()]
    yield from (*lists, *(it.replace(LIST, f"{FOR_PEOPLE}/list") for it in lists))
    yield from (list_link(Work.FEEDBACK, year, Klass.DUE, sort=it, page=LAST) for it in SORTS)
    yield from (list_link(Work.FEEDBACK, year, Klass.DUE, word=it) for it in ("5", "reopened"))
    yield list_link(Work.FEEDBACK, year, Klass.DUE, body=BODY)


def of_screening(year: Period, unit: int) -> Iterator[str]:
    first, last = (f"{it:%d/%m/%Y}" for it in year.days)
    filters: list[Mapping[str, object]] = [
        *({"state.0": it} for it in Mark),
        *({"needs.0": it} for it in NEEDS),
        *({f"{it}.0": first, f"{it}.1": last} for it in ("received_on", "first_due")),
        *({"commune.0": COMMUNE}, {"unit.0": unit}, {"kind.0": "road"}, {"channel.0": "import"}),
        *({"reason.0": "spam"}, {"state.0": Mark.CONFIRMED, "kind.0": "waste", "q": WORDS[0]}),
        *({"q": it} for it in WORDS),
        *({"q": WORDS[1], "sort": "first_due"}, {"kind.0": "road", "sort": "body"}),
        *({"q": WORDS[0], "sort": it.name} for it in LISTING.columns),
        {"q": WORDS[0], "kind.0": "waste", "sort": "body"},
        *({"sort": f"{way}{it.name}"} for it in LISTING.columns for way in ("", "-")),
    ]
    for query in ({}, *filters):
        yield from (link(PATH, **query, page=page) for page in (1, LAST))


def of_body() -> Iterator[str]:
    return (link(WORK, view=view, page=page) for view in VIEWS for page in (0, LAST))


def of_portal(year: Period) -> Iterator[str]:
    lat, lon = centre_of(COMMUNE)
    yield from (link(f"/feedback/nearby{it}", lat=lat, lon=lon) for it in ("", ".json"))
    yield link("/feedback/nearby", commune=COMMUNE)
    asked: tuple[dict[str, object], ...] = (
        {"page": 1},
        {"status": "open"},
        {"service_code": "road"},
    )
    asked += {"page": 9}, {"start_date": year.days[0]}, {"updated_after": year.days[0]}
    for query in asked:
        yield from (link(f"{OPEN311}/requests.{it}", **query) for it in ("json", "xml"))
    yield from (link(f"{DATA}/figures", period=year, scope=it) for it in SCOPES)
    yield from (link(f"{DATA}/figures/feedback", period=year, by=it) for it in GROUPS)
    for figure in (Klass.RECEIVED, Klass.DUE, Klass.OVERDUE):
        yield link(f"{DATA}/cases/feedback", period=year, figure=figure, limit=1000)
