"""Registers the centre's desk, lists, ratings and decisions."""

from office.centre import desk, exporting, listing, ratings
from office.centre.links import DECISIONS, DESK, LIST, RATINGS
from office.centre.remembering import REMEMBER, remember_demo
from office.centre.rights import READ
from office.kit.slice import Area, Entry, Page, Slice

SLICE = Slice(
    pages=[
        Page(DESK, READ.allowed, desk.page),
        Page(f"{DESK}/file", READ.allowed, exporting.of_desk),
        Page(DECISIONS, READ.allowed, desk.to_decide),
        Page(LIST, READ.allowed, listing.page),
        Page(f"{LIST}/file", READ.allowed, exporting.of_list),
        Page(RATINGS, READ.allowed, ratings.page),
    ],
    entries=[
        Entry(Area.CENTRE, "centre.figures", DESK),
        Entry(Area.CENTRE, "centre.decisions", DECISIONS),
        Entry(Area.CENTRE, "centre.list", LIST),
        Entry(Area.CENTRE, "centre.ratings", RATINGS),
    ],
    jobs=[REMEMBER],
    today=desk.today,
    demo=remember_demo,
    manual="centre",
)
