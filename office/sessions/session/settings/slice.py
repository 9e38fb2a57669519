"""Registers the council's rules, and the exceptions of one meeting."""

from office.kit.roles import OFFICE_AND_DESK, ORGANIZERS_AND_CHAIR
from office.kit.slice import SESSION, Area, Entry, Page, Period, Slice
from office.sessions.session.settings import views
from office.sessions.session.settings.rules import MAX_FIELDS
from office.sessions.session.settings.scopes import COUNCIL_PATH

FORMS = {
    "settings/change": views.change,
    "settings/cite": views.cite,
    "rules": views.add_rule,
    "rules/drop": views.drop_rule,
}

SLICE = Slice(
    manual="rules",
    pages=[
        Page(COUNCIL_PATH, OFFICE_AND_DESK, get=views.index),
        Page(f"{SESSION}/settings", OFFICE_AND_DESK, get=views.index),
        Page(f"{SESSION}/settings/reset", ORGANIZERS_AND_CHAIR, post=views.reset),
        *(
            Page(f"{base}/{name}", ORGANIZERS_AND_CHAIR, post=handler, fields=MAX_FIELDS)
            for base in (COUNCIL_PATH, SESSION)
            for name, handler in FORMS.items()
        ),
    ],
    entries=[
        Entry(
            Area.MEETINGS,
            "settings.exceptions",
            f"{SESSION}/settings",
            period=Period.BEFORE,
            order=8,
        )
    ],
)
