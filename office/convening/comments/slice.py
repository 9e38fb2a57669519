"""Registers the pages on which delegates comment and the office collects."""

from hub.web.pages import SEAT_DOOR
from office.convening.comments import own_pages, pages
from office.convening.comments.demo import add_demo_comments
from office.kit.roles import SET_UP
from office.kit.slice import SESSION, Area, Entry, Page, Slice
from office.members.pages import DELEGATES, MY

COLLECTED = f"{SESSION}/comments"
OWN = f"{MY}/comments/{{session}}"

SLICE = Slice(
    pages=[
        Page(COLLECTED, SET_UP, get=pages.front, post=pages.mark_read),
        Page(f"{COLLECTED}/file", SET_UP, get=pages.export),
        Page(OWN, DELEGATES, get=own_pages.every, doors=SEAT_DOOR),
        Page(f"{OWN}/write", DELEGATES, get=own_pages.one, post=own_pages.save, doors=SEAT_DOOR),
    ],
    entries=[Entry(Area.PREPARE, "comments.title", COLLECTED, count=pages.unread)],
    today=pages.today,
    manual="convening",
    demo=add_demo_comments,
)
