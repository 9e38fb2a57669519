"""Registers a lead's pages, and the centre's for entering and checking an answer."""

from functools import partial

from hub.web.pages import Allowed
from office.feedback.cases import answer, asking, listing, review
from office.feedback.cases.demo import add_demo_answers
from office.feedback.records import PATH, WORK
from office.feedback.rights import ANSWER, SCREEN
from office.feedback.tables import cases
from office.kit.live.listening import changes_page
from office.kit.search.sources import OwnSearch
from office.kit.slice import Area, Entry, Page, Slice

OWN, CENTRES = f"{WORK}/{{id}}", f"{PATH}/{{id}}"


def _asking(home: str, allowed: Allowed, name: str) -> Page:
    handler = partial(asking.page, name)
    return Page(f"{home}/{name.replace('_', '-')}", allowed, handler, handler)


SLICE = Slice(
    pages=[
        Page(WORK, ANSWER.allowed, listing.every),
        changes_page(f"{WORK}/changes", ANSWER.allowed | SCREEN.allowed, tables=cases.name),
        Page(OWN, ANSWER.allowed, answer.page, answer.act, file=True),
        *(_asking(OWN, ANSWER.allowed, it) for it in ("extension", "question", "not_ours")),
        Page(f"{CENTRES}/answer", SCREEN.allowed, answer.page, answer.act, file=True),
        _asking(f"{CENTRES}/answer", SCREEN.allowed, "extension"),
        _asking(CENTRES, SCREEN.allowed, "relay"),
        Page(f"{CENTRES}/review", SCREEN.allowed, review.page, review.decide),
    ],
    entries=[Entry(Area.FEEDBACK, "cases.title", WORK, listing.count, outside=3)],
    search=[OwnSearch("cases.title", listing.find, {})],
    today=listing.today,
    manual="feedback-answering",
    demo=add_demo_answers,
)
