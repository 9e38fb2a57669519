"""Registers the centre's pages."""

from functools import partial
from typing import Any

from msgspec.structs import replace

from office.feedback import rules
from office.feedback.records import PATH
from office.feedback.rights import READ, SCREEN
from office.feedback.screening import acting, detail, list_pages, looking, pile, setting, today
from office.feedback.screening.acts import ACTS
from office.feedback.screening.demo import add_demo_screening
from office.feedback.screening.erasing import FINISH
from office.feedback.screening.inheriting import merged
from office.feedback.screening.listing import EXPORTER, SHAPES
from office.feedback.screening.waiting import END_WAITS
from office.feedback.tables import cases
from office.kit.lists.page import FIELDS
from office.kit.live.listening import changes_page
from office.kit.search.sources import Hit, TableSearch, joined
from office.kit.slice import Area, Entry, Page, Slice

STAFF, ONE = SCREEN.allowed, f"{PATH}/{{id}}"
ACT_PAGES = {f"{ONE}/{name}": partial(acting.page, name) for name in ACTS}


def _hit(row: Any) -> Hit:
    said = joined(row.code, row.text, row.village, row.place, row.body)
    title = joined(rules.in_pairs(row.code), row.title)
    return Hit(title, f"{PATH}/{row.id}", said, day=row.received_on)


SLICE = Slice(
    pages=[
        Page(PATH, READ.allowed, list_pages.every, list_pages.save_view),
        Page(f"{PATH}/acts", STAFF, post=list_pages.act, fields=FIELDS),
        replace(EXPORTER.page, post=list_pages.export),
        changes_page(f"{PATH}/changes", READ.allowed, tables="feedback"),
        Page(acting.PILE, STAFF, pile.next_one),
        Page(f"{PATH}/undo", STAFF, post=acting.undo),
        Page(f"{PATH}/looks", looking.OVERSEERS, looking.every),
        Page(setting.SETTINGS, setting.SETTERS, setting.page, setting.page),
        Page(f"{setting.SETTINGS}/limit", setting.SETTERS, setting.limit, setting.limit),
        Page(ONE, READ.allowed, detail.one),
        Page(f"{ONE}/screen", STAFF, pile.one, pile.one),
        Page(f"{ONE}/contact", STAFF, looking.contact, looking.contact),
        *(Page(path, STAFF, page, page) for path, page in ACT_PAGES.items()),
    ],
    entries=[
        Entry(Area.FEEDBACK, "screening.all", PATH),
        Entry(
            Area.FEEDBACK,
            "screening.screen",
            acting.PILE,
            today.unscreened,
            pages=[f"{ONE}/screen"],
        ),
        Entry(Area.FEEDBACK, "screening.looks", f"{PATH}/looks", last=True),
        Entry(Area.FEEDBACK, "screening.settings", setting.SETTINGS, last=True),
    ],
    jobs=[*list_pages.JOBS, FINISH, END_WAITS],
    search=[TableSearch("screening.title", cases, _hit, list_pages.visible)],
    today=today.today,
    manual="feedback",
    for_macros={"feedback_rules": rules, "feedback_shapes": SHAPES},
    demo=add_demo_screening,
    merged=merged,
)
