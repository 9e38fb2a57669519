"""The addresses that only a form leads to: whole years, every filter and order, the last pages."""

from collections.abc import Iterator, Mapping

from nghitruong.demo.office.feedback_past import centre_of
from office.casework.feedback.cases.lists import VIEWS
from office.casework.feedback.rules import Mark
from office.casework.feedback.screening.conditions import NEEDS
from office.casework.feedback.screening.lists import LISTING
from office.casework.feedback.store import PATH, WORK
from office.oversight.centre.links import DESK, LIST, link, list_link
from office.oversight.centre.periods import Period
from office.oversight.centre.rules import Category, Work
from office.oversight.centre.selection import SORTS
from office.oversight.centre.wall.views import FOR_PEOPLE
from portal.data_api.operations import PATH as DATA
from portal.data_api.queries import GROUPS
from portal.open311.services import PATH as OPEN311

BODY, COMMUNE = "Sở Y tế", 1
SCOPES = ("", f"commune:{COMMUNE}", f"body:{BODY}")
LAST = 99_999  # a page beyond the end shows the last one
WORDS = ("rac", "cong ho nap cho", "cau tran", "khongcogi")  # common, several, rare, and nowhere
SEARCHES = tuple(link("/office/search", q=word) for word in WORDS)


def of_centre(year: Period) -> Iterator[str]:
    for show in ("", "ratings"):
        yield from (link(DESK, period=year, scope=scope, show=show) for scope in SCOPES)
    lists = [list_link(Work.FEEDBACK, year, entry) for entry in Category]
    lists += [
        list_link(Work.FEEDBACK, None, entry, page=LAST)
        for entry in (Category.OVERDUE, Category.OPEN)
    ]
    for klass in (Category.RECEIVED, Category.DUE):
        narrowed: dict[str, object] = {"commune": COMMUNE, "step": "prove", "page": LAST}
        lists += [list_link(Work.FEEDBACK, year, klass, **{a: b}) for a, b in narrowed.items()]
    yield from (*lists, *(value.replace(LIST, f"{FOR_PEOPLE}/list") for value in lists))
    yield from (
        list_link(Work.FEEDBACK, year, Category.DUE, sort=sort, page=LAST) for sort in SORTS
    )
    yield from (
        list_link(Work.FEEDBACK, year, Category.DUE, word=value) for value in ("5", "reopened")
    )
    yield list_link(Work.FEEDBACK, year, Category.DUE, body=BODY)


def of_screening(year: Period, unit: int) -> Iterator[str]:
    first, last = (f"{day:%d/%m/%Y}" for day in year.days)
    filters: list[Mapping[str, object]] = [
        *({"state.0": mark} for mark in Mark),
        *({"needs.0": value} for value in NEEDS),
        *({f"{value}.0": first, f"{value}.1": last} for value in ("received_on", "first_due")),
        *({"commune.0": COMMUNE}, {"unit.0": unit}, {"kind.0": "road"}, {"channel.0": "import"}),
        *({"reason.0": "spam"}, {"state.0": Mark.CONFIRMED, "kind.0": "waste", "q": WORDS[0]}),
        *({"q": word} for word in WORDS),
        *({"q": WORDS[1], "sort": "first_due"}, {"kind.0": "road", "sort": "body"}),
        *({"q": WORDS[0], "sort": column.name} for column in LISTING.columns),
        {"q": WORDS[0], "kind.0": "waste", "sort": "body"},
        *({"sort": f"{way}{column.name}"} for column in LISTING.columns for way in ("", "-")),
    ]
    for query in ({}, *filters):
        yield from (link(PATH, **query, page=page) for page in (1, LAST))


def of_body() -> Iterator[str]:
    return (link(WORK, view=view, page=page) for view in VIEWS for page in (0, LAST))


def of_portal(year: Period) -> Iterator[str]:
    lat, lon = centre_of(COMMUNE)
    yield from (link(f"/feedback/nearby{value}", lat=lat, lon=lon) for value in ("", ".json"))
    yield link("/feedback/nearby", commune=COMMUNE)
    asked: tuple[dict[str, object], ...] = (
        {"page": 1},
        {"status": "open"},
        {"service_code": "road"},
    )
    asked += {"page": 9}, {"start_date": year.days[0]}, {"updated_after": year.days[0]}
    for query in asked:
        yield from (link(f"{OPEN311}/requests.{value}", **query) for value in ("json", "xml"))
    yield from (link(f"{DATA}/figures", period=year, scope=scope) for scope in SCOPES)
    yield from (link(f"{DATA}/figures/feedback", period=year, by=group) for group in GROUPS)
    for figure in (Category.RECEIVED, Category.DUE, Category.OVERDUE):
        yield link(f"{DATA}/cases/feedback", period=year, figure=figure, limit=1000)
