"""Registers the table of time limits and the calendar."""

from office.council.deadlines import edit_views, limits, year
from office.council.deadlines.days_off import day_off_note
from office.council.deadlines.edit_views import CALENDAR_PATH, LIMITS_PATH
from office.kit.hooks import MACRO_VALUES
from office.kit.rights.groups import OFFICE_ONLY
from office.kit.slice import Area, Entry, Page, Slice

KEEPERS = OFFICE_ONLY.allowed

SLICE = Slice(
    pages=[
        Page(LIMITS_PATH, KEEPERS, limits.index),
        Page(f"{LIMITS_PATH}/new", KEEPERS, limits.add, limits.add),
        Page(f"{LIMITS_PATH}/undo", KEEPERS, post=edit_views.undo),
        Page(f"{CALENDAR_PATH}/new", KEEPERS, year.add, year.add),
        Page(f"{CALENDAR_PATH}/drop", KEEPERS, post=year.drop),
    ],
    entries=[
        Entry(Area.SETTINGS, "deadlines.page", LIMITS_PATH, order=4, keywords="deadlines.keywords"),
        Entry(
            Area.SETTINGS,
            "deadlines.add_days",
            f"{CALENDAR_PATH}/new",
            parent=LIMITS_PATH,
            action=True,
            keywords="deadlines.days_keywords",
        ),
    ],
    hooks=[MACRO_VALUES.implement({"day_off_note": day_off_note})],
    manual="council",
)
