"""Puts the form for writing to a delegate in the portal's search, while it takes messages."""

from office.public.delegate_messages.queries import takes_messages
from portal.council.entry import Entry
from portal.kit.requests import PortalRequest


def entries(request: PortalRequest) -> list[Entry]:
    if not takes_messages(request.db):
        return []
    title, about = request.t("my_delegate.title"), request.t("my_delegate.lead")
    return [Entry("section", title, "/contact/delegate", about)]
