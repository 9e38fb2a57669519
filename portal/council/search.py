"""Offers the portal's own pages to the search, by their names in the menu and footer."""

from collections.abc import Iterator

from office.kit.search.sources import joined
from office.public.publishing.look.public import look_of
from portal.council.entry import Entry
from portal.council.layout import FOOTER, PERSONAL
from portal.kit.requests import PortalRequest

KINDS = {"section": "finder.kind_section"}
PAGES = FOOTER | PERSONAL | {"/meetings": "delegates.meet", "/live": "bulletin.follow"}
# What people call a page, if that is not in its name.
ABOUT = {"/contact": "home.tell_how", "/data": "council.feeds", "/meetings": "delegates.meetings"}


def entries(request: PortalRequest) -> Iterator[Entry]:
    for path, label in PAGES.items():
        about = request.t(ABOUT[path]) if path in ABOUT else ""
        yield Entry("section", request.t(label), path, about)
    look = look_of(request.db)
    yield Entry("section", request.t("council.accessibility"), "/accessibility")
    if contact := joined(look.address, look.phone, look.email):
        yield Entry("section", request.t("council.contact"), "/#contact", contact)
