"""Registers a session's people and their cards."""

from office.kit.roles import CARDS, SET_UP
from office.kit.search.sources import ListSearch
from office.kit.slice import SESSION, Area, Entry, Page, Slice
from office.session.people import card_pages, pages, search

SLICE = Slice(
    manual="preparing",
    pages=[
        Page(f"{SESSION}/people", SET_UP, get=pages.people, post=pages.add),
        Page(f"{SESSION}/people/{{person}}", SET_UP, get=pages.one, post=pages.change),
        Page(f"{SESSION}/people/{{person}}/mandate", SET_UP, post=pages.end_mandate),
        Page(f"{SESSION}/cards", CARDS, get=card_pages.front),
        Page(f"{SESSION}/cards/issue", CARDS, post=card_pages.issue, fields=card_pages.FIELDS),
    ],
    entries=[
        Entry(Area.PREPARE, "office.way_people", f"{SESSION}/people"),
        Entry(Area.PREPARE, "office.way_cards", f"{SESSION}/cards"),
    ],
    search=[ListSearch("search.person", search.people)],
)
