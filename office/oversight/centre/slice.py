"""Registers the centre's desk, lists, ratings and decisions."""

from office.kit.slice import Area, Entry, Page, Slice
from office.oversight.centre import communes, desk, exports, lists, ratings
from office.oversight.centre.links import COMMUNES, DECISIONS, DESK, LIST, RATINGS
from office.oversight.centre.milestones import REMEMBER
from office.oversight.centre.permissions import READ

SLICE = Slice(
    pages=[
        Page(DESK, READ.allowed, desk.page),
        Page(f"{DESK}/file", READ.allowed, exports.export_table),
        Page(LIST, READ.allowed, lists.page),
        Page(f"{LIST}/file", READ.allowed, exports.export_list),
        Page(RATINGS, READ.allowed, ratings.redirect_to_desk),
    ],
    entries=[
        Entry(
            Area.REPORTS,
            "areas.centre",
            DESK,
            order=1,
            tab="centre.figures",
            keywords="centre.keywords",
        ),
        Entry(Area.REPORTS, "centre.decisions", DECISIONS, parent=DESK, action=True),
        Entry(Area.REPORTS, "centre.ratings", RATINGS, parent=DESK, action=True),
        Entry(
            Area.REPORTS,
            "centre.communes",
            COMMUNES,
            shown=communes.has_communes,
            parent=DESK,
            action=True,
        ),
        Entry(Area.REPORTS, "centre.list", LIST, action=True),
    ],
    jobs=[REMEMBER],
    today=desk.today,
    manual="centre",
)
