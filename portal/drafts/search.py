"""Offers the drafts that were put out for comment to the search."""

from office.public.consultations.public import listed
from office.public.consultations.queries import fragments_of
from portal.council.entry import Entry
from portal.kit.requests import PortalRequest

KINDS = {"draft": "drafts.kind"}


def entries(request: PortalRequest) -> list[Entry]:
    return [
        Entry(
            "draft",
            consultation.title,
            consultation.path,
            about=consultation.drafter,
            text=" ".join(fragment.text for fragment in fragments_of(request.db, consultation.id)),
            day=consultation.opens,
        )
        for consultation in listed(request.db)
    ]
