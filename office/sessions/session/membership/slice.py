"""Registers the import of a list, the proposed roster, and warnings about differing lists."""

from office.council.roster.permissions import KEEPERS
from office.kit.hooks import SECTIONS, Section, Slot
from office.kit.slice import Area, Entry, Page, Slice
from office.sessions.session.importing.views import FIELDS
from office.sessions.session.membership import import_views, proposal, views
from office.sessions.session.membership.import_views import PATH

SLICE = Slice(
    manual="roster",
    pages=[
        Page(PATH, KEEPERS, import_views.index, import_views.hand_in, file=True),
        Page(f"{PATH}/{{upload}}", KEEPERS, import_views.preview, import_views.send, fields=FIELDS),
        Page("/office/roster/proposal", KEEPERS, proposal.show, proposal.confirm),
    ],
    entries=[Entry(Area.SETTINGS, "roster.import", PATH, action=True, keywords="membership.files")],
    hooks=[
        SECTIONS.implement(
            [
                Section(Slot.ROSTER, "membership/parts.html", "offers", views.offers),
                Section(Slot.PREPARATION, "membership/parts.html", "offers", views.session_offers),
                Section(Slot.PEOPLE, "membership/parts.html", "offers", views.session_offers),
            ]
        )
    ],
    today=views.today,
)
